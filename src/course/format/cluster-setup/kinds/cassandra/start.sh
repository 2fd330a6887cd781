#!/bin/bash
# start PHASE: one part of the setup.
set -euo pipefail
[ ! -e "/usr/local/lib/cassandra/$1.done" ] || exit 0

# node NUMBER TOKEN
# All nodes start at once and empty, so none has to ask the others first. Flushing the schema would take most of each
# CREATE's time. With few retries, TCP does not back off for minutes while a link is cut.
node() {
    local name=cassandra$1
    if [ -e "/usr/local/lib/cassandra/$name.id" ]; then docker rm -fv "$name"; rm "/usr/local/lib/cassandra/$name.id"; fi
    docker create --name "$name" --hostname "$name" --cidfile "/usr/local/lib/cassandra/$name.id" --network cassandra --ip "172.28.1.$(($1 + 1))" \
        --sysctl net.ipv4.tcp_retries2=6 --stop-timeout 300 -v /workspace:/workspace -w /workspace \
        -e CASSANDRA_SEEDS=172.28.1.2,172.28.1.3,172.28.1.4 -e CASSANDRA_NUM_TOKENS=1 -e CASSANDRA_ENDPOINT_SNITCH=GossipingPropertyFileSnitch \
        @IMAGE@ cassandra -f -Dcassandra.{initial_token="$2",fd_max_interval_ms=3000,allow_unsafe_join=true,unsafesystem=true,test.flush_local_schema_changes=false}
}

# listens NODE PORT
listens() {
    local pid
    read -r pid <"/sys/fs/cgroup/docker/$(<"/usr/local/lib/cassandra/$1.id")/cgroup.procs" || { docker logs --tail 30 "$1"; exit 1; }
    grep -q ":$(printf %X "$2") .* 0A " "/proc/$pid/net/tcp"
}

# A cold JVM may let a request time out.
again() { "$@" || "$@" || "$@"; }

# These threads wake up every 100 ms, and gossip every second, which Cassandra has no settings for. A second of slack
# leaves the one core time for requests.
for task in /proc/[0-9]*/task/*; do
    read -r thread 2>/dev/null <"$task/comm" || continue
    case $thread in LocalPool-* | Reference-Reap* | PERIODIC-COMMIT* | GossipTasks*) echo 1000000000 >"/proc/${task##*/}/timerslack_ns" ;; esac
done

# shellcheck disable=SC2086 # a node's name is one word
case $1 in
jdk)
    mount -t tmpfs tmpfs /var/lib/docker/tmp
    trap 'umount -l /var/lib/docker/tmp' EXIT
    docker pull -q @JDK_IMAGE@
    ;;
image)
    mount -t tmpfs tmpfs /var/lib/docker/tmp
    trap 'umount -l /var/lib/docker/tmp' EXIT
    docker pull -q @IMAGE@
    docker rmi -f @JDK_IMAGE@
    docker network create --subnet 172.28.1.0/24 cassandra
    chmod 755 /usr/local/lib/cassandra/client
    for tool in cqlsh nodetool; do ln -sf /usr/local/lib/cassandra/client /usr/local/bin/$tool; done
    ;;
nodes)
    node 1 -6000000000000000000
    node 2 0
    node 3 6000000000000000000
    docker start cassandra{1,2,3}
    ;;
# Gives up before a command of a setup would time out. The next phase waits again.
wait-*) for name in cassandra{1,2,3}; do until listens $name 7198 || [ $SECONDS -gt 500 ]; do sleep 10; done; done ;;
cassandra?)
    listens "$1" 7197 || docker exec -d "$1" cqlsh-server
    until [ "$(nodetool -h "$1" status | grep -c '^UN')" = 3 ] && listens "$1" 7197; do sleep 10; done
    again cqlsh "$1" -e 'SELECT JSON tokens FROM system.local'
    ;;
# The first request of each kind loads its classes. The table stays, because a DROP flushes all others, for minutes.
schema)
    again cqlsh -e "CREATE KEYSPACE IF NOT EXISTS sample WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};
        CREATE TABLE IF NOT EXISTS sample.planets (name text PRIMARY KEY, moons int)"
    ;;
queries)
    for name in cassandra{1,2,3}; do
        again cqlsh $name -e "CONSISTENCY ALL; UPDATE sample.planets SET moons = 1 WHERE name = 'Earth';
            INSERT INTO sample.planets (name, moons) VALUES ('Mars', 2);
            SELECT * FROM sample.planets WHERE name = 'Mars'; SELECT name, token(name) FROM sample.planets"
    done
    nodetool ring
    ;;
esac
touch "/usr/local/lib/cassandra/$1.done"
