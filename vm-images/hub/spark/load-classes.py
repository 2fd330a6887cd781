"""load-classes.py LIST: makes one JVM load what a class archive should hold.

That is the classes of a cluster, which the file LIST names, and what the first RDDs and DataFrames of a course need.
"""

import sys
from contextlib import suppress
from pathlib import Path

from py4j.protocol import Py4JJavaError
from pyspark.sql import SparkSession, Window
from pyspark.sql import functions as f

spark = SparkSession.builder.enableHiveSupport().getOrCreate()
sc = spark.sparkContext
counts = sc.textFile("/etc/passwd").flatMap(str.split).map(lambda word: (word, 1)).reduceByKey(int.__add__).cache()
counts.sortByKey().saveAsTextFile("rdd")

rows = [(number, f"Word {number % 3}", number / 2) for number in range(9)]
spark.createDataFrame(rows, "id int, word string, price double").write.csv("csv", header=True)
words = spark.read.csv("csv", header=True, inferSchema=True)
words.printSchema()
words.write.json("json")
words.write.partitionBy("word").parquet("parquet")
words.write.bucketBy(2, "id").saveAsTable("words", mode="overwrite")
spark.read.json("json").createOrReplaceTempView("copy")

totals = spark.read.parquet("parquet").groupBy("word").agg(f.sum("price"), f.avg("id"), f.count("*"))
totals.orderBy(f.desc("word")).show()
words.withColumn("rank", f.rank().over(Window.partitionBy("word").orderBy("id"))).cache().collect()
assert words.rdd.map(lambda row: row.id).count() == 9
assert words.filter("upper(word) like '%D 1%'").count() == 3
assert spark.sql("select count(*) from words where word ilike '%d 1%'").first()[0] == 3
spark.sql("select distinct copy.word from words join copy on words.id = copy.id where words.price > 1 limit 2").show()
spark.sql("show tables").show()

loader = sc._jvm.ClassLoader.getSystemClassLoader()
load = sc._jvm.Class.forName
for name in Path(sys.argv[1]).read_text().splitlines():
    # Lines with @ describe lambdas, and generated classes are in no jar.
    if not name.startswith("@"):
        with suppress(Py4JJavaError):
            load(name.replace("/", "."), False, loader)
