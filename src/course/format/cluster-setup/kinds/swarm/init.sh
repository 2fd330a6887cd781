#!/bin/sh
# A host's first process. /run is a folder of the VM, so it still has what the last start left.
rm -rf /run/*
echo 'nameserver 198.18.0.2' >/etc/resolv.conf
export GODEBUG=asyncpreemptoff=1
mount --make-rshared /
# a control group that hands controllers down cannot have processes of its own
# shellcheck disable=SC2164 # every container has it
cd /sys/fs/cgroup
mkdir -p init
echo $$ >init/cgroup.procs
# shellcheck disable=SC2013 # the file is one line of words
for controller in $(cat cgroup.controllers); do echo "+$controller" >cgroup.subtree_control; done
cd /
/usr/libexec/drydock/start-containerd &
/usr/libexec/drydock/start-dockerd &
trap 'kill $!; wait $!; exit' TERM
wait $!
