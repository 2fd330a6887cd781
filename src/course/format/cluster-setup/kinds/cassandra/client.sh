#!/bin/bash
# Runs cqlsh or nodetool in the container of the node that the command names, or of cassandra1.
tool=${0##*/}
node=cassandra1
words=()
while [ $# -gt 0 ]; do
    case $tool:$1:$2 in
    nodetool:-h:?* | nodetool:--host:?*) shift; node=$1 ;;
    cqlsh:cassandra?:* | cqlsh:172.28.1.?:*) node=$1; [ "$2" != 9042 ] || shift ;;
    cqlsh:-[efkup]:?*) words+=("$1" "$2"); shift ;;
    *) words+=("$1") ;;
    esac
    shift
done
refuse() { echo "$tool: $*" >&2; exit 125; }
case $node in
cassandra[123]) ;;
172.28.1.[234]) node=cassandra$((${node##*.} - 1)) ;;
*) refuse "There is no node $node. Name cassandra1, cassandra2 or cassandra3." ;;
esac
read -r id <"/usr/local/lib/cassandra/$node.id"
read -r pid 2>/dev/null <"/sys/fs/cgroup/docker/$id/cgroup.procs" || refuse "$node is not running."
read -r paused <"/sys/fs/cgroup/docker/$id/cgroup.freeze"
[ "$paused" = 0 ] || refuse "$node is paused. Resume it: docker unpause $node"
[ -d "/proc/$pid/root$PWD" ] || cd /
exec nsenter --target "$pid" --mount --uts --net --wdns="$PWD" -- "/opt/cassandra/bin/$tool" "${words[@]}"
