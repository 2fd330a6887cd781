# shellcheck shell=bash

sh /usr/local/lib/unpack-kubernetes
cd /opt/kubernetes || exit
[ ! -e adapted ] || exit 0

# Root in a user namespace may not read /dev/kmsg, set the host's sysctls or lower an OOM score.
echo 'featureGates: { KubeletInUserNamespace: true }' >>kubelet.yaml
sed -i '/^disable_apparmor/a restrict_oom_score_adj = true' containerd.toml
sed -i 's/--conntrack-max-per-core 0/& --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0/' component.sh

# The kubelet sees the server's memory and CPUs. Pods get as much as in the VM, so that the same requests stay Pending.
read -r _ kilobytes _ </proc/meminfo
cpus=$(grep -c ^processor /proc/cpuinfo)
echo "systemReserved: { memory: $((kilobytes / 1024 - 1000))Mi, cpu: '$((cpus - 1))' }" >>kubelet.yaml

# Preloaded layers are mounts, which hard links cannot leave. The registry runs `cp -al LAYER SNAPSHOT`, with this folder
# first in its PATH.
sed -i 's/^\( *\)ln -f /\1cp -f /' install.sh
cat >./cp <<'END'
#!/bin/sh
if [ "$1" = -al ] && mountpoint -q "$2"; then set -- -a "$2" "$3"; fi
exec /bin/cp "$@"
END
chmod 755 cp

sed -Ei 's/\bsleep [0-9]+\b/sleep 1/' install.sh
if cgroup_v1; then
    sed -i 's|/sys/fs/cgroup/|&pids/|' install.sh component.sh
    # a new cpuset has no CPUs, and in a user namespace crun gives it none
    [ ! -d /sys/fs/cgroup/cpuset ] || echo 1 >/sys/fs/cgroup/cpuset/cgroup.clone_children
fi
touch adapted
