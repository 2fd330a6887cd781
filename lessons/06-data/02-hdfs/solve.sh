# What a machine types to pass the lesson.

## step: store
seq -f 'order %06g' 12000 > orders.txt
hdfs dfs -mkdir -p /shop
hdfs dfs -put -f orders.txt /shop/

## step: blocks
#: answer replicas = 6

## step: lose
hdfs dfs -D dfs.replication=1 -put -f receipt.txt /shop/
docker pause datanode$(hdfs fsck /shop/receipt.txt -files -blocks -locations | grep -oP '.(?=:9866)')
until hdfs dfsadmin -report -dead | grep 'datanodes (1)'; do sleep 10; done

## step: read
hdfs dfs -get -f /shop/orders.txt rescued.txt
until hdfs fsck /shop/orders.txt | grep 'Average block replication:.2.0'; do sleep 5; done
#: answer orders = All of it

## step: protect
docker ps -qf status=paused | xargs -r docker unpause
hdfs dfs -setrep -w 3 /shop
# -w also counts surplus replicas that the NameNode is about to delete; fsck counts only live ones.
for _ in $(seq 12); do hdfs fsck /shop | grep 'Average block replication:.3.0' && break; sleep 5; done
