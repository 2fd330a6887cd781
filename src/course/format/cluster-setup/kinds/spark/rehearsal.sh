# shellcheck shell=bash
seq 300 >one && hdfs dfs -put one && hdfs dfs -ls; docker ps
cell 'sc.textFile("one").flatMap(str.split).map(lambda word: (word, 1)).reduceByKey(max).takeOrdered(3)'
curl -sL 127.0.0.1:{8080/json/,4040/jobs/,8888/lab} | wc
