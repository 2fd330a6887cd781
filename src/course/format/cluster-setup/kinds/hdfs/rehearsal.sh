# shellcheck shell=bash
hdfs dfsadmin -report; docker ps
seq 30000 >one && hdfs dfs -put one && hdfs dfs -ls && hdfs dfs -cat one | wc
hdfs fsck / -files -blocks -locations; hdfs dfs -setrep -w 3 one
