#!/bin/bash
# cell CODE, or cell <FILE: runs Python in the kernel of spark.ipynb. The image's cell_server.py describes the protocol.
if [ $# = 1 ]; then code=$1
elif [ $# = 0 ] && [ ! -t 0 ]; then IFS= read -rd '' code
else echo "Usage: cell 'CODE', or cell <FILE" >&2; exit 2
fi
{ exec 3<>/dev/tcp/172.29.0.30/8889; } 2>/dev/null || { echo "cell: The container jupyter does not respond." >&2; exit 125; }
printf '%s\0' "$code" >&3
while IFS= read -rd '' record <&3; do
    case $record in
    1*) printf %s "${record:1}" ;;
    2*) printf %s "${record:1}" >&2 ;;
    x*) exit "${record:1}" ;;
    esac
done
echo "cell: The connection ended before the code was done. See: docker logs jupyter" >&2
exit 1
