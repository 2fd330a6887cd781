#!/bin/bash
set -euxo pipefail
cd @FOLDER@

# listens CONTAINER PORT: waits until it does
listens() {
    local pid
    pid=$(docker inspect -f '{{.State.Pid}}' "$1")
    until grep -q ":$(printf %04X "$2") .* 0A " "/proc/$pid/net/tcp"; do
        [ -d "/proc/$pid" ] || { docker logs --tail 30 "$1"; exit 1; }
        sleep 5
    done
}
up() { docker start "$1"; listens "$@"; }
# A cold JVM may let a request time out.
again() { "$@" || "$@" || "$@"; }
visit() { for url; do again curl -fsSL -o /dev/null "127.0.0.1:$url"; done; }

# on the disk, the pull's temporary files would stay in every checkpoint
mount -t tmpfs tmpfs /var/lib/docker/tmp
for image in $(sed -n 's/^ *image: //p' compose.yaml | uniq); do docker pull -q "$image"; done
# lazily, because the engine may close its last file there after the pull has returned
umount -l /var/lib/docker/tmp
docker compose create
docker inspect -f '{{.Id}}' client >client.id
for tool in hdfs hadoop; do install client /usr/local/bin/$tool; done

up namenode 8020
# shellcheck disable=SC2043 # the placeholder stands for several names
for node in @DATA_NODES@; do up $node 9867; done
up client 9899
until [[ $(hdfs dfsadmin -report) == *"Live datanodes (@DATA_NODE_COUNT@)"* ]]; do sleep 5; done

# The first request of each kind loads its classes.
hdfs dfs -mkdir -p /user/hadoop
again hdfs dfs -D dfs.replication=@DATA_NODE_COUNT@ -put -f /bin/ls warm
hdfs dfs -cat warm >/dev/null
hdfs dfs -ls
again hdfs fsck / -files -blocks -locations
hdfs dfs -rm warm
visit 9870/{dfshealth.html,'jmx?qry=Hadoop:*','webhdfs/v1/?op=LISTSTATUS'}
