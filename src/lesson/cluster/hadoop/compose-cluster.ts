/** What the setups of HDFS and Spark share: a Compose project whose JVMs start one after another. */
import type { Scene } from "../../scene";

export const HADOOP_IMAGE = "apache/hadoop:3.4.1";

const PREFIX = "172.29.0";

const folderOf = (project: string): string => `/usr/local/lib/${project}`;

/** A service's first lines. Its address is fixed because HDFS knows its nodes by address. */
export const service = (name: string, image: string, address: number): string => `
  ${name}:
    image: ${image}
    container_name: ${name}
    hostname: ${name}
    networks: { default: { ipv4_address: ${PREFIX}.${address} } }`;

export const IN_WORKSPACE = `
    user: root
    working_dir: /workspace
    volumes: ["/workspace:/workspace"]`;

const dataNode = (name: string, index: number): string => `${service(name, HADOOP_IMAGE, 11 + index)}
    command: hdfs datanode
    environment: *hdfs`;

const composeFile = ({ project, dataNodes, services = "" }: ComposeCluster): string => `name: ${project}
x-hdfs: &hdfs
  CORE-SITE.XML_fs.defaultFS: hdfs://namenode:8020
  CORE-SITE.XML_hadoop.tmp.dir: /data
  CORE-SITE.XML_io.file.buffer.size: 65536
  HDFS-SITE.XML_dfs.replication: ${Math.min(2, dataNodes.length)}
  HDFS-SITE.XML_dfs.permissions.enabled: "false"
  # small blocks, so that a small file has several
  HDFS-SITE.XML_dfs.blocksize: 64k
  HDFS-SITE.XML_dfs.namenode.fs-limits.min-block-size: 4096
  # a DataNode is dead after two of these and ten heartbeats of 3 s
  HDFS-SITE.XML_dfs.namenode.heartbeat.recheck-interval: ${dataNodes.length > 1 ? 5_000 : 300_000}
  HDFS-SITE.XML_dfs.namenode.reconstruction.pending.timeout-sec: 30
  HDFS-SITE.XML_dfs.namenode.redundancy.considerLoad: "false"
  HDFS-SITE.XML_dfs.client.retry.window.base: 100
  HDFS-SITE.XML_dfs.client.block.write.locateFollowingBlock.retries: 9
  HDFS-SITE.XML_dfs.namenode.top.enabled: "false"
  HDFS-SITE.XML_dfs.namenode.metrics.logger.period.seconds: 0
  HDFS-SITE.XML_dfs.datanode.metrics.logger.period.seconds: 0
  HADOOP_ROOT_LOGGER: WARN,console
  HADOOP_USER_NAME: hadoop
networks:
  default: { name: ${project}, ipam: { config: [subnet: ${PREFIX}.0/24] } }
services:${service("namenode", HADOOP_IMAGE, 10)}
    command: hdfs namenode
    environment: { <<: *hdfs, ENSURE_NAMENODE_DIR: /data/dfs/name }
    ports: ["9870:9870"]${dataNodes.map(dataNode).join("")}${service("client", HADOOP_IMAGE, 19)}${IN_WORKSPACE}
    command: hdfs tool-server
    environment: *hdfs${services}
`;

/** nsenter costs a hundredth of `docker exec`. */
const client = (folder: string): string => `#!/bin/bash
# Runs hdfs or hadoop in the container client.
tool=\${0##*/}
refuse() { echo "$tool: $*" >&2; exit 125; }
read -r id <${folder}/client.id
read -r pid 2>/dev/null <"/sys/fs/cgroup/docker/$id/cgroup.procs" || refuse "The container client is not running. Start it: docker start client"
read -r paused <"/sys/fs/cgroup/docker/$id/cgroup.freeze"
[ "$paused" = 0 ] || refuse "The container client is paused. Resume it: docker unpause client"
[ -d "/proc/$pid/root$PWD" ] || cd /
export HADOOP_USER_NAME=\${HADOOP_USER_NAME:-hadoop}
exec nsenter --target "$pid" --mount --uts --net --wdns="$PWD" -- "/opt/hadoop/bin/$tool" "$@"
`;

const start = ({ project, dataNodes, rest = "" }: ComposeCluster): string => `#!/bin/bash
set -euxo pipefail
cd ${folderOf(project)}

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
umount /var/lib/docker/tmp
docker compose create
docker inspect -f '{{.Id}}' client >client.id
for tool in hdfs hadoop; do install client /usr/local/bin/$tool; done

up namenode 8020
for node in ${dataNodes.join(" ")}; do up $node 9867; done
up client 9899
until [[ $(hdfs dfsadmin -report) == *"Live datanodes (${dataNodes.length})"* ]]; do sleep 5; done

# The first request of each kind loads its classes.
hdfs dfs -mkdir -p /user/hadoop
again hdfs dfs -D dfs.replication=${dataNodes.length} -put -f /bin/ls warm
hdfs dfs -cat warm >/dev/null
hdfs dfs -ls
again hdfs fsck / -files -blocks -locations
hdfs dfs -rm warm
visit 9870/{dfshealth.html,'jmx?qry=Hadoop:*','webhdfs/v1/?op=LISTSTATUS'}
${rest}`;

const wait = (folder: string): string => `#!/bin/bash
# wait [last]: the start takes longer than a command of a setup may, so it runs in the background.
cd ${folder}
[ -e start.log ] || setsid -f bash -c 'bash start; echo $? >status' >start.log 2>&1 </dev/null
until [ -s status ] || [ $SECONDS -gt 540 ]; do sleep 5; done
[ -s status ] || [ "$1" = last ] || exit 0
[ "$(<status)" = 0 ] || { tail -n 40 start.log; exit 1; }
`;

interface ComposeCluster {
    project: string;
    dataNodes: string[];
    /** YAML: services beyond those of HDFS. */
    services?: string;
    /** Bash that starts those. */
    rest?: string;
    /** How often the setup waits nine minutes, at most. */
    waits: number;
}

export function composeScene(cluster: ComposeCluster): Scene {
    const folder = folderOf(cluster.project);
    const files = {
        "compose.yaml": composeFile(cluster),
        client: client(folder),
        start: start(cluster),
        wait: wait(folder),
    };
    return {
        files: Object.entries(files).map(([name, content]) => ({ path: `${folder}/${name}`, content })),
        run: [...Array<string>(cluster.waits - 1).fill(`bash ${folder}/wait`), `bash ${folder}/wait last`],
        hidden: false,
    };
}
