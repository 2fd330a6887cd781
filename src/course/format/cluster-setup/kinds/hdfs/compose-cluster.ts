/** What the setups of HDFS and Spark share: a Compose project whose JVMs start one after another. */
import { embeddedText } from "../../../../../shared/text/embedded-text";
import type { Scene } from "../../../setup";
import { filesIn } from "../../scripts";

export const HADOOP_IMAGE = "apache/hadoop:3.4.1";

const PREFIX = "172.29.0";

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

/** Uses nsenter, which costs a hundredth of `docker exec`. */
const client = embeddedText(new URL("./client.sh", import.meta.url));
const start = embeddedText(new URL("./start.sh", import.meta.url));
const wait = embeddedText(new URL("./wait.sh", import.meta.url));

interface ComposeCluster {
    project: string;
    dataNodes: string[];
    /** YAML: services beyond those of HDFS. */
    services?: string;
    /** Bash that starts those. It continues start.sh, and may use its functions. */
    rest?: string;
    /** How often the setup waits nine minutes, at most. */
    waits: number;
}

export function composeScene(cluster: ComposeCluster): Scene {
    const { project, dataNodes, rest = "" } = cluster;
    const folder = `/usr/local/lib/${project}`;
    const values = { FOLDER: folder, DATA_NODES: dataNodes.join(" "), DATA_NODE_COUNT: dataNodes.length };
    return {
        files: filesIn(folder, { "compose.yaml": composeFile(cluster), client, start: start + rest, wait }, values),
        run: [...Array<string>(cluster.waits - 1).fill(`bash ${folder}/wait`), `bash ${folder}/wait last`],
        hidden: false,
    };
}
