#!/bin/bash
# Makes a sandbox's read-only disk: the VM's, with the sandbox's scripts and the mke2fs that formats its other disk.
#   unshare --mount make-disk.sh VM_DISK PACKAGES_FOLDER FINGERPRINT OUTPUT     (root, in an empty folder)
set -euo pipefail
disk=$1 packages=$2 fingerprint=$3 output=$4
here=$(dirname "$(realpath "$0")")
mkdir vm
mount -o loop,ro "$disk" vm
cp -a vm root
umount vm

for package in "$packages"/*.deb; do dpkg-deb --extract "$package" unpacked; done
tar -C unpacked -c usr/lib/x86_64-linux-gnu usr/sbin/mke2fs etc/mke2fs.conf usr/share/doc/e2fsprogs/copyright | tar -C root -x --no-same-owner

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
