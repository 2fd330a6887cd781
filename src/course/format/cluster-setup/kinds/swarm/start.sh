#!/bin/bash
# start HOSTS MANAGERS [IMAGE...]: makes the hosts, and a swarm of them unless MANAGERS is 0.
set -euo pipefail
[ ! -e /run/hosts/started ] || exit 0
hosts=$(seq -f 'node%g' "$1") managers=$2
shift 2
install -m 755 /usr/local/lib/hosts/on /usr/local/bin/on
for image; do docker image inspect "$image" >/dev/null 2>&1 || docker pull -q "$image"; done
# what an interrupted attempt has left
# shellcheck disable=SC2086 # a list of names
if [ -d /var/lib/hosts ]; then docker rm -f $hosts; docker network rm -f @NETWORK@; rm -rf /var/lib/hosts; fi

# Each host gets the records of the VM's images, and links to their layers: nothing is unpacked, and the page cache is shared.
mkdir -p /var/lib/hosts/store/image
cd /var/lib/docker
cp -a image/overlay2 /var/lib/hosts/store/image/
# shellcheck disable=SC2046 # Docker's layer names have no spaces
tar -c --no-recursion $(ls -d overlay2 overlay2/*/ overlay2/l/* overlay2/*/link overlay2/*/lower) | tar -x -C /var/lib/hosts/store
cd /var/lib/hosts/store
rm -rf image/overlay2/layerdb/mounts
for layer in overlay2/*/link; do layer=${layer%/link}; ln -s "/var/lib/vm/$layer/diff" "$layer/diff"; done

docker network create --subnet @PREFIX@.0/24 --gateway @PREFIX@.254 @NETWORK@
shared=()
for path in /usr /etc/alternatives /etc/containerd /etc/docker/daemon.json /etc/drydock /etc/profile.d /root/.bashrc; do
    shared+=(-v "$path:$path:ro")
done
for host in $hosts; do shared+=(--add-host "$host:@PREFIX@.${host#node}"); done
for host in $hosts; do
    mkdir -p "/var/lib/hosts/$host/containerd"
    cp -a /var/lib/hosts/store "/var/lib/hosts/$host/docker"
    docker run -d --privileged --name "$host" --hostname "$host" --label @HOST_LABEL@ --cidfile "/var/lib/hosts/$host/id" \
        --network @NETWORK@ --ip "@PREFIX@.${host#node}" "${shared[@]}" -v /workspace:/workspace -v "@RUN_FOLDER@:/run" \
        -v /var/lib/docker/overlay2:/var/lib/vm/overlay2:ro -v "/var/lib/hosts/$host/docker:/var/lib/docker" \
        -v "/var/lib/hosts/$host/containerd:/var/lib/containerd" debian:trixie-slim sh /usr/local/lib/hosts/init
done
for host in $hosts; do
    until curl -sf -o /dev/null --unix-socket "@RUN_FOLDER@/docker.sock" http://engine/_ping; do sleep 2; done
done

if [ "$managers" -gt 0 ]; then
    # Certificates are valid from their making. Those of a prebuilt checkpoint must also hold on a clock that is behind.
    date -s '-30 days' >/dev/null
    trap "date -s '+30 days' >/dev/null" EXIT
    on node1 docker swarm init --advertise-addr @PREFIX@.1 --cert-expiry 175000h --dispatcher-heartbeat 8s >/dev/null
    # the first authority issues certificates for 90 days, whatever --cert-expiry says
    on node1 docker swarm ca --rotate --quiet >/dev/null
    for host in $hosts; do
        [ "$host" != node1 ] || continue
        role=worker
        [ "${host#node}" -gt "$managers" ] || role=manager
        token=$(on node1 docker swarm join-token -q $role)
        # on a busy computer the command gives up waiting, and the host goes on joining
        said=$(on "$host" docker swarm join --token "$token" @PREFIX@.1:2377 2>&1) || [[ $said == *background* ]] ||
            { echo "$said" && exit 1; }
        until [ "$(on node1 docker node inspect -f '{{.Status.State}}' "$host" 2>/dev/null)" = ready ]; do sleep 3; done
    done
fi
touch /run/hosts/started
