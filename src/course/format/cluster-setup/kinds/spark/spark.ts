/** A master, two workers, HDFS, and a notebook whose kernel is their driver. */
import { msg } from "../../../../../shared/i18n/message";
import { embeddedText } from "../../../../../shared/text/embedded-text";
import { shellWord } from "../../../../../shared/text/shell-word";
import type { ClusterDefinition } from "../../definition";
import { expand } from "../../scripts";
import { composeScene, HADOOP_IMAGE, IN_WORKSPACE, service } from "../hdfs/compose-cluster";

const IMAGE = "apache/spark:4.0.1";
const MASTER = "spark://master:7077";
const NOTEBOOK = "spark.ipynb";

/** Seconds. Spark measures silence by the wall clock, which jumps at each restore. It still notices a closed connection. */
const NEVER = 2_000_000_000;

const worker = (number: number): string => `${service(`worker${number}`, IMAGE, 20 + number)}
    command: spark-class org.apache.spark.deploy.worker.Worker --cores 1 --memory 256m ${MASTER}
    environment: { <<: *spark, SPARK_LOCAL_HOSTNAME: worker${number} }`;

const services = `${service("master", IMAGE, 20)}
    command: spark-class org.apache.spark.deploy.master.Master --host master
    environment: &spark
      <<: *hdfs
      SPARK_DAEMON_MEMORY: 64m
      SPARK_DAEMON_JAVA_OPTS: -Dspark.worker.timeout=${NEVER}
    ports: ["8080:8080"]${worker(1)}${worker(2)}${service("jupyter", IMAGE, 30)}${IN_WORKSPACE}
    # no token, since only this VM's user can reach it
    command: >-
      sh -c 'python3 -m cell_server ${NOTEBOOK} &
      exec jupyter-lab --allow-root --IdentityProvider.token= --ServerApp.disable_check_xsrf=True
      --ServerApp.allow_origin=* --LabApp.default_url=/doc/tree/${NOTEBOOK}'
    init: true
    environment:
      <<: *hdfs
      PYSPARK_SUBMIT_ARGS: >-
        --master ${MASTER} --name notebook --conf spark.storage.blockManagerHeartbeatTimeoutMs=${NEVER}s pyspark-shell
    ports: ["8888:8888", "4040:4040"]`;

const cell = embeddedText(new URL("./cell.sh", import.meta.url));
const start = embeddedText(new URL("./start.sh", import.meta.url));

const CONNECT = "from pyspark import SparkContext\nsc = SparkContext.getOrCreate()";

const rest = expand(start, { CELL: shellWord(expand(cell)), CONNECT });

const notebook = JSON.stringify({
    cells: [{ cell_type: "code", execution_count: null, metadata: {}, outputs: [], source: CONNECT }],
    metadata: { kernelspec: { name: "python3", display_name: "Python 3" } },
    nbformat: 4,
    nbformat_minor: 4,
});

export const sparkCluster = {
    title: "Spark",
    flag: "true: Spark with two workers, HDFS and JupyterLab run in the VM, which gets 1536 MB.",
    playground: {
        title: msg("Spark playground").id,
        summary: msg("A Spark master, two workers and HDFS, with JupyterLab on port 8888.").id,
    },
    setup: () => ({
        scene: composeScene({ project: "spark", dataNodes: ["datanode1"], services, rest, waits: 14 }),
        settings: [`cd /workspace; [ -e ${NOTEBOOK} ] || printf %s ${shellWord(notebook)} >${NOTEBOOK}`],
        images: [HADOOP_IMAGE, IMAGE],
        memory: 1536,
    }),
    kernel: ["cgroups"],
    healthCheck: "curl -s 127.0.0.1:8080/json/ | grep 'aliveworkers. : 2'",
    downloadMegabytes: 300,
    setupSeconds: 1_860,
    builtOnRequest: true,
} satisfies ClusterDefinition;
