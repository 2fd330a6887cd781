#!/bin/bash
# list-classes.sh FILE: uses a NameNode, a DataNode and the tools, and lists the classes that they load.
# Parsing and verifying those is most of a start, which a class archive saves.
set -euo pipefail
host=127.0.1.1
export HDFS_TOOL_SERVER=$host/19899 HADOOP_CONF_DIR=/tmp/conf HADOOP_ROOT_LOGGER=WARN,console
export HADOOP_OPTS="-XX:DumpLoadedClassList=/tmp/%p.loaded"
# a DataNode takes no block with less than 1 GB free
mount -o remount,size=4g /tmp
mkdir /tmp/conf
cd /tmp
env "CORE-SITE.XML_fs.defaultFS=hdfs://$host:18020" "HDFS-SITE.XML_dfs.datanode."{address,http.address,ipc.address}=127.0.0.1:0 \
    HDFS-SITE.XML_dfs.{replication=1,namenode.http-address="$host:19870",namenode.datanode.registration.ip-hostname-check=false} \
    /opt/starter.sh hdfs namenode -format
servers=()
trap 'kill "${servers[@]}" 2>/dev/null || true' EXIT
for server in namenode datanode tool-server; do
    hdfs $server &
    servers+=($!)
done
# asking before it listens would only take the CPU from it
until (: </dev/tcp/$host/18020) 2>/dev/null && [[ $(hdfs dfsadmin -report) == *"Live datanodes (1)"* ]]; do
    for server in "${servers[@]}"; do kill -0 "$server"; done
    sleep 5
done

hdfs dfs -put - /one </bin/ls
hdfs dfs -get /one
hdfs dfs -put one /two
hdfs dfs -cat /two | cmp - /bin/ls
hdfs dfs -cat "webhdfs://$host:19870/two" | cmp - /bin/ls
hdfs dfs -ls "webhdfs://$host:19870/" /
hdfs dfs -setrep 2 /two
hdfs fsck / -files -blocks -locations
hdfs dfs -rm /one
for path in jmx dfshealth.html; do hdfs dfs -cat "http://$host:19870/$path" >/dev/null; done
kill "${servers[@]}"
wait
# each list numbers its classes from 0
sed '/ source: /d; s/ id: .*//' /tmp/*.loaded | awk '!seen[$0]++' >"$1"
