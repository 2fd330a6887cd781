#!/bin/bash
# The guest's own programs, run by this computer's processor instead of the emulated one: agent, containerd, dockerd.
#   unshare --mount --net --pid --uts --ipc --fork --kill-child native-guest.sh DISK FD     (root)
# DISK is the image's disk as one file. It is only read: writes go to memory, which goes with the namespaces. The agent serves file
# descriptor 3; when its other end closes, the guest ends. FD carries the requests to the sandbox's internet: 3, or 4 for a second agent.
set -euo pipefail
disk=$(realpath "$1")
scripts=$(dirname "$(realpath "$0")")
mount --make-rprivate /
# One mount point serves all guests, since each has its own mount namespace: a killed guest leaves nothing behind.
work=$(dirname "$disk")/mounts
mkdir -p "$work"
mount -t tmpfs -o size=4G tmpfs "$work"
cd "$work"
mkdir disk writes root
mount -o loop,ro "$disk" disk
mke2fs -q -t ext4 -O ^has_journal writes.img 4G >/dev/null
mount -o loop,noinit_itable writes.img writes
mkdir writes/upper writes/work
mount -t overlay -o lowerdir=disk,upperdir=writes/upper,workdir=writes/work root root
root=$work/root
# overlay2 cannot keep a container's writes on another overlay, so the engine's folder is a copy on ext4. The layers' files, which are
# nearly all of its size, are mounted into it below.
tar -C disk/var/lib --anchored --no-wildcards-match-slash --exclude='docker/overlay2/*/diff/*' -c docker | tar -C writes -x
mount --bind writes/docker root/var/lib/docker
mount -t proc -o nosuid,nodev,noexec proc "$root/proc"
mount -t sysfs -o nosuid,nodev,noexec sys "$root/sys"
mount -t tmpfs -o nosuid,mode=755 tmpfs "$root/dev"
for device in null zero full random urandom tty fuse net/tun; do
    [ -e "/dev/$device" ] || continue
    mkdir -p "$(dirname "$root/dev/$device")"
    # Not a bind mount: `docker exec` gives its standard input, which is often /dev/null, to the container's user.
    cp -R --preserve=mode "/dev/$device" "$root/dev/$device"
done
mkdir -p "$root/dev/pts" "$root/dev/shm"
mount -t devpts -o newinstance,gid=5,mode=620,ptmxmode=666 devpts "$root/dev/pts"
ln -s pts/ptmx "$root/dev/ptmx"
ln -s /proc/self/fd "$root/dev/fd"
ln -s fd/0 "$root/dev/stdin"
ln -s fd/1 "$root/dev/stdout"
ln -s fd/2 "$root/dev/stderr"
mount -t tmpfs -o nosuid,nodev,size=64M tmpfs "$root/dev/shm"
mount -t tmpfs -o nosuid,nodev,mode=755,size=64M tmpfs "$root/run"
mount -t tmpfs -o nosuid,nodev,mode=1777,size=1G tmpfs "$root/tmp"
# The options of any mount apply to this computer's whole hierarchy, so they must be those that it has.
cgroup_options=$(findmnt --first-only --noheadings --types cgroup2 --output FS-OPTIONS || echo rw)
mount -t cgroup2 -o "nosuid,nodev,noexec,$cgroup_options" cgroup2 "$root/sys/fs/cgroup"
install -m 755 "$scripts/native-runtime.sh" "$root/usr/libexec/drydock/native-runtime"
sed -i 's|/usr/libexec/drydock/runtime|/usr/libexec/drydock/native-runtime|' "$root/etc/docker/daemon.json"
mkdir -p "$root/run/lock" "$root/run/user" "$root/run/layers"
mount --bind disk/var/lib/docker/overlay2 "$root/run/layers"
hostname drydock
ip link set lo up
echo 1 >/proc/sys/net/ipv4/ip_forward 2>/dev/null || sysctl -qw net.ipv4.ip_forward=1
# Not chroot: `docker exec` joins the container's mount namespace and would land in the root below, which is this computer's.
cd "$root"
mkdir -p .host
pivot_root . .host
cd /
umount -l /.host
rmdir /.host
# The clock is this computer's, and not for a guest to set.
# bash makes background jobs ignore SIGINT and SIGQUIT, and their children inherit that: without `env`, Ctrl-C would do nothing.
# shellcheck disable=SC2016 # the inner shell expands them
exec setpriv --bounding-set=-sys_time,-sys_boot,-sys_module --inh-caps=-sys_time,-sys_boot,-sys_module /bin/bash -c '
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8
serve() { exec env --default-signal /usr/libexec/drydock/agent "$@" >>/var/log/agent.log 2>&1; }
if [ "$1" = 3 ]; then
    serve -fd 3 -internet &
else
    serve -fd 4 -internet 3>&- &
    serve -fd 3 4>&- &
fi
agent=$!
exec 3>&- 4>&-
# The engine unmounts the files of a layer when it removes the layer, and those of all layers when it exits.
mount_layers() {
    for files in /run/layers/*/diff; do
        target=/var/lib/docker/overlay2/${files#/run/layers/}
        [ ! -d "$target" ] || [ "$files" -ef "$target" ] || mount --bind "$files" "$target"
    done
}
run() { env --default-signal "/usr/libexec/drydock/start-$1" 2>/dev/null; sleep 0.2; }
(while :; do run containerd; done) &
(while :; do mount_layers; run dockerd; done) &
wait $agent
' native-guest "$2"
