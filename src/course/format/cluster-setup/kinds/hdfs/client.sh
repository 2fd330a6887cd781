#!/bin/bash
# Runs hdfs or hadoop in the container client.
tool=${0##*/}
refuse() { echo "$tool: $*" >&2; exit 125; }
read -r id <@FOLDER@/client.id
read -r pid 2>/dev/null <"/sys/fs/cgroup/docker/$id/cgroup.procs" || refuse "The container client is not running. Start it: docker start client"
read -r paused <"/sys/fs/cgroup/docker/$id/cgroup.freeze"
[ "$paused" = 0 ] || refuse "The container client is paused. Resume it: docker unpause client"
[ -d "/proc/$pid/root$PWD" ] || cd /
export HADOOP_USER_NAME=${HADOOP_USER_NAME:-hadoop}
exec nsenter --target "$pid" --mount --uts --net --wdns="$PWD" -- "/opt/hadoop/bin/$tool" "$@"
