# What a machine types to pass the lesson.

## step: cluster
hdfs dfs -put -f logbook.txt /

## step: lazy
cell 'words = sc.textFile("/logbook.txt", 2).flatMap(str.split); words.count()'
#: answer typo = Nothing yet

## step: shuffle
cell 'counts = words.map(lambda word: (word, 1)).reduceByKey(lambda a, b: a + b).cache().setName("counts")'
cell 'counts.takeOrdered(3, key=lambda pair: -pair[1])'
#: answer stages = 2

## step: lengths
cell 'words.map(lambda word: (len(word), 1)).reduceByKey(lambda a, b: a + b).saveAsTextFile("/lengths")'

## step: lose
docker kill worker2
cell 'counts.saveAsTextFile("/counts")'
#: answer lost = The result is complete
