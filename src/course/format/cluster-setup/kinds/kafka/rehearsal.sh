# shellcheck shell=bash
kcat -b kafka1 -m 60 -L; docker ps
kafka-topics.sh --bootstrap-server kafka1:9092 --create --topic one --partitions 3 --replication-factor 3
kafka-topics.sh --bootstrap-server kafka1:9092 --describe
seq -f '%g:value' 100 | kcat -b kafka1 -P -t one -K: && kcat -b kafka1 -C -t one -e
kcat -b kafka1 -G one -X auto.offset.reset=earliest -e one
kafka-consumer-groups.sh --bootstrap-server kafka1:9092 --describe --group one
kafka-configs.sh --bootstrap-server kafka1:9092 --alter --topic one --add-config min.insync.replicas=2
