# shellcheck shell=sh
# Usage: supervisor.sh FOLDER COMMAND...
# Each line in FOLDER/control kills the node and starts it again, which is much quicker than restarting its container.
pipes=$1
shift
while read -r life NODE_ID SEED PEERS; do
    [ -z "$node" ] || { kill -9 "-$node"; wait; } 2> /dev/null
    export NODE_ID SEED PEERS
    setsid "$@" < "$pipes/$life.in" > "$pipes/$life.out" 2> "$pipes/$life.err" &
    node=$!
done < "$pipes/control"
[ -z "$node" ] || kill -9 "-$node" 2> /dev/null
