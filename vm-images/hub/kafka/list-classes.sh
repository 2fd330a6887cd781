#!/bin/bash
# list-classes.sh FILE: uses a broker and the tools, and lists the classes that they load.
# Parsing and verifying those is most of a start, which a class archive saves.
set -euo pipefail
PATH=/opt/kafka/bin:$PATH
host=127.0.1.1
broker=$host:19592
export KAFKA_TOOL_SERVER=$host/19599
sed -e "s|://[a-z]*:909|://$host:1959|g" -e "s|@localhost:909|@$host:1959|" /etc/kafka/docker/*.properties >/tmp/server.properties
KAFKA_OPTS=-XX:DumpLoadedClassList=/tmp/server.list kafka-run-class.sh drydock.FormatAndStart MDEyMzQ1Njc4OWFiY2RlZg /tmp/server.properties &
server=$!
KAFKA_OPTS=-XX:DumpLoadedClassList=/tmp/tools.list tool-server &
tools=$!
trap 'kill $server $tools 2>/dev/null || true' EXIT
until kcat -b "$broker" -L >/dev/null 2>&1; do kill -0 $server $tools; sleep 1; done

kafka-topics.sh --bootstrap-server "$broker" --create --topic t --partitions 2 --config cleanup.policy=compact
kafka-topics.sh --bootstrap-server "$broker" --describe
kafka-configs.sh --bootstrap-server "$broker" --alter --topic t --add-config segment.ms=1
for codec in none gzip snappy lz4 zstd; do printf 'key:%0200d\n' 1 | kcat -b "$broker" -P -t t -K: -z $codec; done
echo key:value | KAFKA_OPTS=-XX:DumpLoadedClassList=/tmp/producer.list kafka-console-producer.sh --bootstrap-server "$broker" \
    --topic t --property parse.key=true --property key.separator=:
KAFKA_OPTS=-XX:DumpLoadedClassList=/tmp/consumer.list kafka-console-consumer.sh --bootstrap-server "$broker" \
    --topic t --group g --from-beginning --max-messages 1
kafka-consumer-groups.sh --bootstrap-server "$broker" --describe --group g
kafka-consumer-groups.sh --bootstrap-server "$broker" --reset-offsets --group g --topic t --to-earliest --execute
kafka-get-offsets.sh --bootstrap-server "$broker" --topic t
kafka-topics.sh --bootstrap-server "$broker" --delete --topic t
kill $server $tools
wait
# each list numbers its classes from 0
sed 's/ id: .*//' /tmp/{server,tools,producer,consumer}.list | awk '!seen[$0]++' >"$1"
