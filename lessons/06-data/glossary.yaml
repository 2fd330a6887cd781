retention:
  term: retention
  definition: "How long, or up to what size, a broker keeps a topic's messages. In Kafka it doesn't depend on whether anyone has read them."
consumer-lag:
  term: consumer lag
  definition: "How far a consumer group's committed [offset](glossary:offset) is behind the end of a partition: roughly, the number of messages that it has yet to process."
high-watermark:
  term: high watermark
  definition: "In Kafka, the offset up to which a partition is sufficiently replicated. Consumers can read only the messages before it."
hdfs-block:
  term: block (HDFS)
  definition: "One of the pieces, by default at most 128 MB, into which HDFS splits a file. Each block is placed and replicated separately."
block-report:
  term: block report
  definition: "The list of replicas that a [DataNode](glossary:datanode) holds, which it sends to the NameNode when it registers and periodically after that."
spark-transformation:
  term: transformation (Spark)
  definition: "An operation, such as `map` or `reduceByKey`, that defines a new [RDD](glossary:rdd) from existing ones. It's evaluated only when an action needs the result."
spark-action:
  term: action (Spark)
  definition: "An operation, such as `count` or `saveAsTextFile`, that starts a job in order to return a result to the driver or write it to storage."
spark-stage:
  term: stage (Spark)
  definition: "A part of a job that needs no [shuffle](glossary:shuffle) within it, and runs as one task for each partition."
dataframe:
  term: DataFrame
  definition: "In Spark, a distributed table with named, typed columns. It's lazy like an [RDD](glossary:rdd), but Spark understands its expressions, and can optimise the plan."
cassandra-coordinator:
  term: coordinator (Cassandra)
  definition: "The node that receives a client's request, forwards it to the replicas, and responds once enough of them have. Any node can play this role."
cassandra-token:
  term: token (Cassandra)
  definition: "A position on Cassandra's hash ring. A row's token is the hash of its partition key, and a node's tokens determine which ranges of the ring it owns."
