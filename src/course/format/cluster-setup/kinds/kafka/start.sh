#!/bin/bash
# start PHASE: one part of the setup.
set -euo pipefail
[ ! -e "/usr/local/lib/kafka/$1.done" ] || exit 0

# container NAME NUMBER OPTION... IMAGE [COMMAND]
container() {
    if [ -e "/usr/local/lib/kafka/$1.id" ]; then docker rm -fv "$1"; rm "/usr/local/lib/kafka/$1.id"; fi
    docker run -d --name "$1" --hostname "$1" --cidfile "/usr/local/lib/kafka/$1.id" --network kafka --ip "10.92.0.$2" \
        --add-host=kafka{1:10.92.0.1,2:10.92.0.2,3:10.92.0.3} "${@:3}"
}

# broker NAME NUMBER OPTION...
# Nothing expires, because a student may come back after weeks.
broker() {
    container "$@" -e KAFKA_NODE_ID="$2" -e KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka1:9093 \
        -e KAFKA_ADVERTISED_LISTENERS="PLAINTEXT://$1:9092" -e KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER -e KAFKA_LOG_DIRS=/var/lib/kafka/data \
        -e KAFKA_LOG_RETENTION_MS=-1 -e KAFKA_OFFSETS_RETENTION_MINUTES=5000000 -e KAFKA_AUTO_CREATE_TOPICS_ENABLE=false \
        -e KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS=0 -e KAFKA_LOG4J_ROOT_LOGLEVEL=warn \
        -e KAFKA_OPTS=-Dorg.slf4j.simpleLogger.log.kafka.server.KafkaRaftServer=info -e KAFKA_HEAP_OPTS='-Xms32m -Xmx128m' @IMAGE@
    started "$1" || true
}

# Gives up before a command of a setup would time out. On a slow computer, the next phase waits again.
started() {
    local status=0
    exec 3< <(exec timeout 500 docker logs -f "$1" 2>&1)
    grep -q 'Kafka Server started' <&3 || status=1
    kill $! 2>/dev/null || true
    return $status
}

# A cold JVM may let a request time out.
again() { "$@" || "$@" || "$@"; }

at=(--bootstrap-server kafka1:9092)
case $1 in
jdk)
    mount -t tmpfs tmpfs /var/lib/docker/tmp
    trap 'umount -l /var/lib/docker/tmp' EXIT
    docker pull -q @JDK_IMAGE@
    ;;
image)
    mount -t tmpfs tmpfs /var/lib/docker/tmp
    trap 'umount -l /var/lib/docker/tmp' EXIT
    docker pull -q @IMAGE@
    docker rmi -f @JDK_IMAGE@
    docker network create --subnet 10.92.0.0/24 --gateway 10.92.0.254 kafka
    ;;
kafka1) broker kafka1 1 -e KAFKA_PROCESS_ROLES=broker,controller -e KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://kafka1:9093 ;;
kafka?) broker "$1" "${1#kafka}" -e KAFKA_PROCESS_ROLES=broker -e KAFKA_LISTENERS=PLAINTEXT://:9092 ;;
await-*) started "${1#await-}" || { docker logs --tail 20 "${1#await-}"; exit 1; } ;;
client)
    container client 10 --user root -v /workspace:/workspace -w /workspace @IMAGE@ /opt/kafka/bin/tool-server
    chmod 755 /usr/local/lib/kafka/client
    for program in kcat $(docker exec client ls /opt/kafka/bin | grep '^kafka-'); do
        ln -sf /usr/local/lib/kafka/client "/usr/local/bin/$program"
    done
    docker exec client bash -c 'until grep -q ":238B .* 0A " /proc/net/tcp; do sleep 1; done' # listens on 9099
    ;;
# The first request of each kind loads its classes, which takes many times as long as the request.
warm-topics)
    again kafka-topics.sh "${at[@]}" --create --if-not-exists --topic warm --partitions 3 --replication-factor 3
    again kafka-configs.sh "${at[@]}" --alter --topic warm --add-config min.insync.replicas=2
    again kafka-topics.sh "${at[@]}" --describe --topic warm
    ;;
warm-messages)
    seq -f '%g:value' 300 | kcat -b kafka1 -m 60 -P -t warm -K:
    again kcat -b kafka1 -m 60 -G warm -X auto.offset.reset=earliest -e -q warm >/dev/null
    ;;
warm-groups)
    groups=(again kafka-consumer-groups.sh "${at[@]}" --timeout 60000)
    "${groups[@]}" --describe --all-groups
    "${groups[@]}" --reset-offsets --group warm --topic warm --to-earliest --execute
    "${groups[@]}" --delete --group warm
    again kafka-topics.sh "${at[@]}" --delete --if-exists --topic warm
    ;;
esac
touch "/usr/local/lib/kafka/$1.done"
