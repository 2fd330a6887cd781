/** The setup of `cluster: { spark: true }`: a master, two workers, HDFS, and a notebook whose kernel is their driver. */
import { shellWord } from "../../../base/shell-word";
import type { ClusterSetup } from "../setup";
import { composeScene, HADOOP_IMAGE, IN_WORKSPACE, service } from "./compose-cluster";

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

const cell = `#!/bin/bash
# cell CODE, or cell <FILE: runs Python in the kernel of ${NOTEBOOK}. The image's cell_server.py describes the protocol.
if [ $# = 1 ]; then code=$1
elif [ $# = 0 ] && [ ! -t 0 ]; then IFS= read -rd '' code
else echo "Usage: cell 'CODE', or cell <FILE" >&2; exit 2
fi
{ exec 3<>/dev/tcp/172.29.0.30/8889; } 2>/dev/null || { echo "cell: The container jupyter does not respond." >&2; exit 125; }
printf '%s\\0' "$code" >&3
while IFS= read -rd '' record <&3; do
    case $record in
    1*) printf %s "\${record:1}" ;;
    2*) printf %s "\${record:1}" >&2 ;;
    x*) exit "\${record:1}" ;;
    esac
done
echo "cell: The connection ended before the code was done. See: docker logs jupyter" >&2
exit 1
`;

const CONNECT = "from pyspark import SparkContext\nsc = SparkContext.getOrCreate()";

const WARM_COUNTS = `sc.textFile("warm", 2).flatMap(str.split).map(lambda word: (word, 1)).reduceByKey(lambda a, b: a + b)`;

const rest = `
printf %s ${shellWord(cell)} >/usr/local/bin/cell
chmod 755 /usr/local/bin/cell
up master 8080
for worker in worker1 worker2; do up $worker 8081; done
up jupyter 8888
listens jupyter 8889
visit 8080/{,json} 8888/{lab,lab/api/settings,api/contents}
again cell '${CONNECT}'
cell 'import time
while sc._jsc.sc().getExecutorMemoryStatus().size() < 3: time.sleep(5)'
hdfs dfs -put /etc/passwd warm
again cell 'sc.setJobDescription("warm-up"); ${WARM_COUNTS}.cache().takeOrdered(1)'
cell '${WARM_COUNTS}.saveAsTextFile("warm-counts")
for rdd in sc._jsc.getPersistentRDDs().values(): rdd.unpersist()
sc.setJobDescription(None)'
hdfs dfs -rm -r warm warm-counts
cell 'print(sc.applicationId)' | grep ^app- >application
visit 4040/{jobs/,'jobs/job/?id=0',stages/,"api/v1/applications/$(<application)/"{jobs,stages,executors}}
`;

const notebook = JSON.stringify({
    cells: [{ cell_type: "code", execution_count: null, metadata: {}, outputs: [], source: CONNECT }],
    metadata: { kernelspec: { name: "python3", display_name: "Python 3" } },
    nbformat: 4,
    nbformat_minor: 4,
});

export const sparkSetup: ClusterSetup = {
    scene: composeScene({ project: "spark", dataNodes: ["datanode1"], services, rest, waits: 14 }),
    settings: [`cd /workspace; [ -e ${NOTEBOOK} ] || printf %s ${shellWord(notebook)} >${NOTEBOOK}`],
    images: [HADOOP_IMAGE, IMAGE],
    memory: 1536,
};
