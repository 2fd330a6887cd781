#!/bin/bash
# Runs the program of the same name in the container "client".
read -r id </usr/local/lib/kafka/client.id
if ! read -r pid 2>/dev/null <"/sys/fs/cgroup/docker/$id/cgroup.procs"; then
    echo "${0##*/} needs the container client. Start it: docker start client" >&2
    exit 125
fi
read -r paused <"/sys/fs/cgroup/docker/$id/cgroup.freeze"
if [ "$paused" = 1 ]; then
    echo "${0##*/} needs the container client. Resume it: docker unpause client" >&2
    exit 125
fi
[ -d "/proc/$pid/root$PWD" ] || cd /
PATH=/opt/kafka/bin:/usr/bin exec nsenter --target "$pid" --mount --uts --net --wdns="$PWD" -- "${0##*/}" "$@"
