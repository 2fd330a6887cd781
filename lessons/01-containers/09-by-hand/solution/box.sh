# shellcheck shell=sh
# Usage: sh box.sh COMMAND [ARGUMENT...]
set -e
mkdir -p /sys/fs/cgroup/job
echo 20 > /sys/fs/cgroup/job/pids.max
echo $$ > /sys/fs/cgroup/job/cgroup.procs
exec unshare --pid --fork --mount-proc --uts --ipc --net --root /srv/box \
    sh -c 'hostname box; exec "$@"' sh "$@"
