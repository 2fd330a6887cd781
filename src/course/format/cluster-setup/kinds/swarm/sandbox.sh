# shellcheck shell=bash

# The clock is the server's, and no checkpoint needs certificates that are dated back.
sed -i '/date -s /d' /usr/local/lib/hosts/start
if cgroup_v1; then
    sed -i -e 's|^cd /sys/fs/cgroup$|&/freezer|' -e '/cgroup.subtree_control/d' /usr/local/lib/hosts/init
fi
