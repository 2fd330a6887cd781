#!/bin/bash
# Makes a sandbox's read-only disk: the VM's, with a 64-bit engine in place of its own.
#   unshare --mount make-disk.sh VM_DISK AMD64_ROOT FINGERPRINT OUTPUT     (root, in an empty folder)
set -euo pipefail
disk=$1 amd64=$2 fingerprint=$3 output=$4
here=$(dirname "$(realpath "$0")")
mkdir vm
mount -o loop,ro "$disk" vm
cp -a vm root
umount vm

# Debian keeps each architecture's libraries apart, so the VM's other programs and its apt work as before.
tar -C "$amd64" -c usr/lib/x86_64-linux-gnu usr/lib64 usr/libexec/docker etc/mke2fs.conf usr/share/doc/e2fsprogs/copyright \
    usr/bin/{docker,containerd,containerd-shim-runc-v2,ctr,crun} usr/sbin/{dockerd,runc,mke2fs,xtables-nft-multi} | tar -C root -x --no-same-owner
ln -s usr/lib64 root/lib64
gcc -shared -fPIC -O2 -s -o root/usr/libexec/drydock/crun-errors.so "$here/../runtime/crun-errors.c"

install -D -m 755 -t root/usr/libexec/drydock/sandbox "$here"/guest/*
sed -i 's|/usr/libexec/drydock/runtime|/usr/libexec/drydock/sandbox/runtime|' root/etc/docker/daemon.json
# the default only under cgroup v2
sed -i '1a\    "default-cgroupns-mode": "private",' root/etc/docker/daemon.json
echo "$fingerprint" >root/etc/drydock/sandbox
# The root is mounted without nodev. Device 0:0 is a layer's whiteout.
find root -type b,c -exec stat -c '%t:%T %n' {} + | sed '/^0:0 /d; s/^[^ ]* //' | xargs -rd '\n' rm
# Each sandbox copies /var/lib at its start, and most of its files are dpkg's.
mkdir -p root/usr/lib/drydock/var-lib
mv root/var/lib/dpkg root/usr/lib/drydock
ln -s /usr/lib/drydock/dpkg root/var/lib/dpkg
# A change of lesson moves the workspace's files there by renaming them, and /var/lib is another mount.
mkdir -p root/var/lib/drydock root/var/local/drydock-lessons
ln -sT /var/local/drydock-lessons root/var/lib/drydock/lessons

kilobytes=$(du -sk --apparent-size root | cut -f1) files=$(find root | wc -l)
mke2fs -q -t ext4 -b 4096 -m 0 -N $((files + 1000)) -O ^has_journal,^resize_inode -d root "$output" $((kilobytes + files * 5 + 16384))k
