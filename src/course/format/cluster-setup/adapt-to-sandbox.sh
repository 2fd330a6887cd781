#!/bin/bash
# Edits a cluster's scripts for a sandbox on a server. They have no such cases themselves, because
# any change to them rebuilds their checkpoint, which takes up to an hour and a half.
set -euo pipefail
[ -e /etc/drydock/sandbox ] || exit 0

cgroup_v1() { [ ! -e /sys/fs/cgroup/cgroup.controllers ]; }

# polling is cheap here
sed -Ei 's/\bsleep [0-9]+\b/sleep 1/' @FILES@

if cgroup_v1; then
    sed -Ei -e 's|/sys/fs/cgroup/docker/|/sys/fs/cgroup/freezer/docker/|' -e 's|/cgroup\.freeze"|/freezer.self_freezing"|' @FILES@
fi
