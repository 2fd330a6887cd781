#!/bin/bash
# on HOST [COMMAND...]: runs a command on a host, or opens a shell there.
if [ ! -d /var/lib/hosts ]; then
    echo "on: this terminal is on $HOSTNAME. Use the terminal of the other host, or that of the VM." >&2
    exit 125
fi
if ! read -r id 2>/dev/null <"/var/lib/hosts/$1/id" && [ -z "$id" ]; then
    echo "on: there is no host '$1'. Usage: on node1 [COMMAND...]" >&2
    exit 125
fi
if ! read -r pid 2>/dev/null <"/sys/fs/cgroup/docker/$id/init/cgroup.procs"; then
    echo "on: $1 is not running. Start it: docker start $1" >&2
    exit 125
fi
shift
[ $# -gt 0 ] || set -- bash --login
[ -d "/proc/$pid/root$PWD" ] || cd /
exec nsenter --target "$pid" --mount --uts --ipc --net --pid --wdns="$PWD" -- "$@"
