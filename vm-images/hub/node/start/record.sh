# shellcheck shell=sh
# The steps of the build that must run the image's own Node.js. They run in the VM, from this folder's copy.
start=$(dirname "$0")

mkdir -p /usr/local/libexec/drydock
touch /tmp/empty.js
LD_PRELOAD=$start/default-snapshot.so \
    node --snapshot-blob /usr/local/libexec/drydock/node.snapshot --build-snapshot /tmp/empty.js

node "$start/rehearse-npm.js"
