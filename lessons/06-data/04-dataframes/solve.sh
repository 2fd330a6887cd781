# What a machine types to pass the lesson.

## step: read
hdfs dfs -put -f rides.csv /
cell 'from pyspark.sql import SparkSession, functions as f; spark = SparkSession.builder.getOrCreate()'
cell 'rides = spark.read.csv("/rides.csv", header=True, schema="ride_id int, route string, fare double"); rides.show()'
#: answer bad = Show its fare as null

## step: clean
cell 'clean = rides.where("route IS NOT NULL AND fare > 0").distinct(); clean.count()'
#: answer unknown = 8

## step: group
cell 'clean.groupBy("route").agg(f.count("*").alias("rides"), f.sum("fare").alias("takings")).write.csv("/takings", header=True, mode="overwrite")'
