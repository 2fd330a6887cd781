/** The setup of `cluster: { cassandra: true }`: a ring of three, as containers of the VM's engine. */
import { JDK_IMAGE, pullJdk, pullOnJdk } from "./jdk-setup";
import type { ClusterSetup } from "./setup";

const IMAGE = "cassandra:5.0";
const SCRIPTS = "/usr/local/lib/cassandra";
const PREFIX = "172.28.1";

/** nsenter costs a hundredth of `docker exec`. */
const client = `#!/bin/bash
# Runs cqlsh or nodetool in the container of the node that the command names, or of cassandra1.
tool=\${0##*/}
node=cassandra1
words=()
while [ $# -gt 0 ]; do
    case $tool:$1:$2 in
    nodetool:-h:?* | nodetool:--host:?*) shift; node=$1 ;;
    cqlsh:cassandra?:* | cqlsh:${PREFIX}.?:*) node=$1; [ "$2" != 9042 ] || shift ;;
    cqlsh:-[efkup]:?*) words+=("$1" "$2"); shift ;;
    *) words+=("$1") ;;
    esac
    shift
done
refuse() { echo "$tool: $*" >&2; exit 125; }
case $node in
cassandra[123]) ;;
${PREFIX}.[234]) node=cassandra$((\${node##*.} - 1)) ;;
*) refuse "There is no node $node. Name cassandra1, cassandra2 or cassandra3." ;;
esac
read -r id <"${SCRIPTS}/$node.id"
read -r pid 2>/dev/null <"/sys/fs/cgroup/docker/$id/cgroup.procs" || refuse "$node is not running."
read -r paused <"/sys/fs/cgroup/docker/$id/cgroup.freeze"
[ "$paused" = 0 ] || refuse "$node is paused. Resume it: docker unpause $node"
[ -d "/proc/$pid/root$PWD" ] || cd /
exec nsenter --target "$pid" --mount --uts --net --wdns="$PWD" -- "/opt/cassandra/bin/$tool" "\${words[@]}"
`;

const start = `#!/bin/bash
# start PHASE: one part of the setup.
set -euo pipefail
[ ! -e "${SCRIPTS}/$1.done" ] || exit 0

# node NUMBER TOKEN
# All nodes start at once and empty, so none has to ask the others first. Flushing the schema would take most of each
# CREATE's time. With few retries, TCP does not back off for minutes while a link is cut.
node() {
    local name=cassandra$1
    if [ -e "${SCRIPTS}/$name.id" ]; then docker rm -fv "$name"; rm "${SCRIPTS}/$name.id"; fi
    docker create --name "$name" --hostname "$name" --cidfile "${SCRIPTS}/$name.id" --network cassandra --ip "${PREFIX}.$(($1 + 1))" \\
        --sysctl net.ipv4.tcp_retries2=6 --stop-timeout 300 -v /workspace:/workspace -w /workspace \\
        -e CASSANDRA_SEEDS=${PREFIX}.2,${PREFIX}.3,${PREFIX}.4 -e CASSANDRA_NUM_TOKENS=1 -e CASSANDRA_ENDPOINT_SNITCH=GossipingPropertyFileSnitch \\
        ${IMAGE} cassandra -f -Dcassandra.{initial_token="$2",fd_max_interval_ms=3000,allow_unsafe_join=true,unsafesystem=true,test.flush_local_schema_changes=false}
}

# listens NODE PORT
listens() {
    local pid
    read -r pid <"/sys/fs/cgroup/docker/$(<"${SCRIPTS}/$1.id")/cgroup.procs" || { docker logs --tail 30 "$1"; exit 1; }
    grep -q ":$(printf %X "$2") .* 0A " "/proc/$pid/net/tcp"
}

# A cold JVM may let a request time out.
again() { "$@" || "$@" || "$@"; }

# These threads wake up every 100 ms, and gossip every second, which Cassandra has no settings for. A second of slack
# leaves the one core time for requests.
for task in /proc/[0-9]*/task/*; do
    read -r thread 2>/dev/null <"$task/comm" || continue
    case $thread in LocalPool-* | Reference-Reap* | PERIODIC-COMMIT* | GossipTasks*) echo 1000000000 >"/proc/\${task##*/}/timerslack_ns" ;; esac
done

case $1 in
jdk)
    ${pullJdk}
    ;;
image)
    ${pullOnJdk(IMAGE)}
    docker network create --subnet ${PREFIX}.0/24 cassandra
    chmod 755 ${SCRIPTS}/client
    for tool in cqlsh nodetool; do ln -sf ${SCRIPTS}/client /usr/local/bin/$tool; done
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
touch "${SCRIPTS}/$1.done"
`;

/** Separate commands, because each has a time limit of its own. */
const PHASES = [
    ...["jdk", "image", "nodes"],
    ...Array.from({ length: 8 }, (_, index) => `wait-${index + 1}`),
    ...["cassandra1", "cassandra2", "cassandra3", "schema", "queries"],
];

export const cassandraSetup: ClusterSetup = {
    scene: {
        files: Object.entries({ client, start }).map(([name, content]) => ({ path: `${SCRIPTS}/${name}`, content })),
        run: PHASES.map(phase => `bash ${SCRIPTS}/start ${phase}`),
        hidden: false,
    },
    images: [IMAGE, JDK_IMAGE],
    memory: 1024,
};
