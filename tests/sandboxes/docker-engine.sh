#!/bin/bash
# docker-engine.sh ENGINE_ROOT FOLDER SHARED...: a Docker engine on FOLDER/docker.sock, for isolated.sh. It sees the SHARED folders.
set -euo pipefail
engine=$1 folder=$2
cd "$folder"
mkdir -p upper work root data
mount -t overlay -o "lowerdir=$engine,upperdir=upper,workdir=work" overlay root
cd root
for name in bin sbin lib lib64; do [ -e $name ] || ln -s usr/$name $name; done
for name in iptables ip6tables; do ln -sf xtables-nft-multi usr/sbin/$name; done
mkdir -p proc sys dev run tmp var/lib/docker
touch etc/{resolv.conf,hosts,passwd,group}
ln -sfn /run var/run
ln -sf "$folder/docker.sock" run/docker.sock
for name in proc sys dev; do mount --rbind /$name $name; done
mount --bind ../data var/lib/docker
for shared in "${@:3}" "$folder"; do mkdir -p ".$shared" && mount --bind "$shared" ".$shared"; done
mkdir -p host
pivot_root . host
PATH=/usr/sbin:/usr/bin exec /usr/sbin/dockerd -H "unix://$folder/docker.sock" --group 0
