#!/bin/bash
# list-classes.sh FILE: counts words in HDFS with a master and a worker, and lists the classes that Spark loads.
set -euo pipefail
host=127.0.1.1
export HADOOP_CONF_DIR=/tmp/conf HADOOP_ROOT_LOGGER=WARN,console SPARK_LOCAL_IP=$host
# a DataNode takes no block with less than 1 GB free
mount -o remount,size=4g /tmp
mkdir /tmp/conf
cd /tmp
env "CORE-SITE.XML_fs.defaultFS=hdfs://$host:18020" "HDFS-SITE.XML_dfs."{datanode.{address,http.address,ipc.address},namenode.http-address}=127.0.0.1:0 \
    HDFS-SITE.XML_dfs.{replication=1,namenode.datanode.registration.ip-hostname-check=false} /opt/starter.sh hdfs namenode -format
servers=()
trap 'kill "${servers[@]}" 2>/dev/null || true' EXIT
start() {
    "$@" &
    servers+=($!)
}
start hdfs namenode
start hdfs datanode
until (: </dev/tcp/$host/18020) 2>/dev/null && hdfs dfs -put -f /etc/passwd /text 2>/dev/null; do
    for server in "${servers[@]}"; do kill -0 "$server"; done
    sleep 20
done

export JAVA_TOOL_OPTIONS="-XX:DumpLoadedClassList=/tmp/%p.loaded"
start spark-class org.apache.spark.deploy.master.Master --port 17077 --webui-port 18080
start spark-class org.apache.spark.deploy.worker.Worker --cores 1 --memory 256m --work-dir /tmp/work "spark://$host:17077"
python3 - <<PYTHON
from urllib.request import ProxyHandler, build_opener
from pyspark import SparkContext
with SparkContext("spark://$host:17077", "words") as sc:
    counts = sc.textFile("/text").flatMap(str.split).map(lambda word: (word, 1)).reduceByKey(int.__add__).cache()
    counts.sortByKey().saveAsTextFile("/counts")
    assert counts.take(1)
    api = f"api/v1/applications/{sc.applicationId}"
    pages = ["jobs", "jobs/job/?id=0", "stages", "stages/stage/?id=0&attempt=0", f"{api}/jobs", f"{api}/stages", f"{api}/executors"]
    for url in [f"{sc.uiWebUrl}/{page}" for page in pages] + ["http://$host:18080", "http://$host:18080/json"]:
        build_opener(ProxyHandler({})).open(url).read()
PYTHON
kill "${servers[@]}"
wait
# each list numbers its classes from 0
sed '/ source: /d; s/ id: .*//' /tmp/*.loaded | awk '!seen[$0]++' >"$1"
