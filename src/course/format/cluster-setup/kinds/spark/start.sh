# shellcheck shell=bash

printf %s @CELL@ >/usr/local/bin/cell
chmod 755 /usr/local/bin/cell
up master 8080
for worker in worker1 worker2; do up $worker 8081; done
up jupyter 8888
listens jupyter 8889
visit 8080/{,json} 8888/{lab,lab/api/settings,api/contents}
again cell '@CONNECT@'
cell 'import time
while sc._jsc.sc().getExecutorMemoryStatus().size() < 3: time.sleep(5)'
hdfs dfs -put /etc/passwd warm
again cell 'sc.setJobDescription("warm-up"); sc.textFile("warm", 2).flatMap(str.split).map(lambda word: (word, 1)).reduceByKey(lambda a, b: a + b).cache().takeOrdered(1)'
cell 'sc.textFile("warm", 2).flatMap(str.split).map(lambda word: (word, 1)).reduceByKey(lambda a, b: a + b).saveAsTextFile("warm-counts")
for rdd in sc._jsc.getPersistentRDDs().values(): rdd.unpersist()
sc.setJobDescription(None)'
hdfs dfs -rm -r warm warm-counts
cell 'print(sc.applicationId)' | grep ^app- >application
visit 4040/{jobs/,'jobs/job/?id=0',stages/,"api/v1/applications/$(<application)/"{jobs,stages,executors}}
