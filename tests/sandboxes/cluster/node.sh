#!/bin/bash
# node.sh SYSTEM PROGRAMS FOLDER LOGS IMAGE...: a cluster of one node, for isolated.sh. Its network has no way out, and its root is an
# overlay of SYSTEM. FOLDER has the configuration that cluster.ts wrote, and becomes /var/lib.
set -euo pipefail
system=$1 programs=$2 folder=$3 logs=$4
hostname node
ip link add node0 type bridge
ip address add 10.99.0.1/24 dev node0
ip link set node0 up
ip route add default dev node0
echo 1 >/proc/sys/net/ipv4/ip_forward

cd "$folder"
mkdir upper work root
mount -t overlay -o "lowerdir=$system,upperdir=upper,workdir=work" overlay root
cd root
for name in bin sbin lib lib64; do [ -e $name ] || ln -s usr/$name $name; done
for name in iptables{,-save,-restore}; do ln -sf xtables-nft-multi "usr/sbin/$name"; done
mkdir -p proc sys dev run tmp var/{lib,log} programs host
ln -sfn /run var/run
: >etc/resolv.conf
echo 127.0.0.1 localhost >etc/hosts
echo root:x:0:0::/: >etc/passwd
echo root:x:0: >etc/group
for name in proc sys dev; do mount --rbind /$name $name; done
mount -t tmpfs tmpfs run
mount --bind "$folder" var/lib
mount --bind "$logs" var/log
mount --bind "$programs" programs
# The kubelet sets these for the whole computer, so it gets files to write to instead.
for name in vm/{overcommit_memory,panic_on_oom} kernel/{panic,panic_on_oops,keys/root_maxkeys,keys/root_maxbytes}; do
    cat "/proc/sys/$name" >"run/${name##*/}"
    mount --bind "run/${name##*/}" "proc/sys/$name"
done
pivot_root . host
export PATH=/programs:/usr/sbin:/usr/bin KUBECONFIG=/var/lib/kubeconfig HOME=/tmp
mount --make-rshared /
cd /var/lib

start() { "$@" >"/var/log/$1.log" 2>&1 & }

start containerd --config containerd.toml
start etcd --data-dir /run/etcd
start kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address 10.99.0.1 --cert-dir certificates \
    --service-cluster-ip-range 10.97.0.0/24 --token-auth-file tokens.csv --authorization-mode RBAC --allow-privileged \
    --service-account-{,signing-}key-file=accounts.key --service-account-issuer https://cluster.test \
    --kubelet-preferred-address-types InternalIP
start dnsmasq --no-daemon --user=root --no-resolv --no-hosts --local=/#/ --hostsdir=/var/lib/names
until [ -S /run/containerd/containerd.sock ]; do sleep 0.2; done
for image in "$programs/pause.tar" "${@:5}"; do ctr --namespace k8s.io images import "/host$image"; done
until kubectl get --raw /readyz; do sleep 1; done
start kube-controller-manager --kubeconfig kubeconfig --leader-elect=false --root-ca-file certificates/apiserver.crt
start kube-scheduler --kubeconfig kubeconfig --leader-elect=false
start kubelet --kubeconfig kubeconfig --config kubelet.json --node-ip 10.99.0.1
# 0 leaves the computer's connection tracking as it is.
start kube-proxy --kubeconfig kubeconfig --oom-score-adj 0 --conntrack-{max-per-core,tcp-timeout-established,tcp-timeout-close-wait}=0
start traefik --entrypoints.web.address=127.0.0.1:80 --providers.kubernetesingress --global.checknewversion=false \
    --entrypoints.traefik.address=127.0.0.1:8080 --api.insecure
kubectl wait --for=create --timeout=5m node/node
kubectl wait --for=condition=Ready --timeout=5m node/node
touch ready
wait
