#!/bin/bash
# isolated.sh COMMAND...: runs it in new namespaces and in cgroups of its own below this process's. It ends when its standard input
# closes, so nothing outlives the test. Prints the process id of the namespaces' first process on descriptor 3.
set -euo pipefail
groups=()
while IFS=: read -r _ controllers path; do
    folder=/sys/fs/cgroup/${controllers#name=}
    [ -n "$controllers" ] || [ -e "$folder/cgroup.controllers" ] || folder+=unified
    [ -d "$folder$path" ] || continue
    # a cgroup v2 that has processes passes on no controllers, so this one goes beside it
    [ -n "$controllers" ] || path=$(dirname "$path")
    groups+=("$folder$path/drydock-test-$$")
    mkdir "${groups[-1]}"
    [ "$controllers" != cpuset ] || cp "$folder$path"/cpuset.{cpus,mems} "${groups[-1]}"
done </proc/self/cgroup

inside() {
    set -e
    grep ' /sys/fs/cgroup' /proc/mounts | {
        read -rd '' mounts || :
        mount -t sysfs sysfs /sys
        while read -r source target kind options _; do
            mkdir -p "$target"
            mount -t "$kind" -o "$options,rw" "$source" "$target"
        done <<<"$mounts"
    }
    if [ -e /sys/fs/cgroup/cgroup.controllers ]; then
        mkdir /sys/fs/cgroup/init
        echo 1 >/sys/fs/cgroup/init/cgroup.procs
        until sed -E 's/[^ ]+/+&/g' /sys/fs/cgroup/cgroup.controllers >/sys/fs/cgroup/cgroup.subtree_control; do sleep 0.1; done
    fi
    ip link set lo up
    "$@" &
    wait $!
}
join() {
    while [ "$1" != -- ]; do echo 0 >"$1/cgroup.procs" && shift || exit; done
    exec unshare --cgroup bash -c "$(declare -f inside); inside \"\$@\"" "$@"
}
unshare --mount --net --pid --uts --ipc --fork --kill-child --mount-proc \
    bash -c "$(declare -f inside join); join \"\$@\"" - "${groups[@]}" -- "$@" </dev/null 3>&- &
outer=$!

clean_up() {
    kill -KILL $outer 2>/dev/null || :
    for _ in {1..300}; do
        left=()
        for group in "${groups[@]}"; do [ ! -d "$group" ] || left+=("$group"); done
        [ ${#left[@]} -gt 0 ] || return 0
        echo THAWED | find "${left[@]}" -name freezer.state -exec tee {} + >/dev/null 2>&1 || :
        find "${left[@]}" -depth -type d -delete 2>/dev/null || sleep 0.2
    done
}
trap clean_up EXIT
until pgrep -P $outer >&3; do kill -0 $outer && sleep 0.02 || exit; done
exec 3>&-
cat >/dev/null
