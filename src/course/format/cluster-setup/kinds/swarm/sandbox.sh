# shellcheck shell=bash

# The clock is the server's, and no checkpoint needs certificates that are dated back.
sed -i '/date -s /d' /usr/local/lib/hosts/start
# The hosts' image is 32-bit, and they run the sandbox's 64-bit engine.
sed -i '1a ln -sfT usr/lib64 /lib64' /usr/local/lib/hosts/init
if cgroup_v1; then
    sed -i -e 's|^cd /sys/fs/cgroup$|&/freezer|' -e '/cgroup.subtree_control/d' /usr/local/lib/hosts/init
fi
