#!/bin/bash
# kafka-run-class.sh CLASS [ARGUMENT...]
# At a fixed address, the class archive is in memory once for all JVMs.
# shellcheck disable=SC2086 # the variables hold several options
exec java @/opt/kafka/classpath -XX:SharedArchiveFile=/opt/kafka/classes.jsa \
    -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -XX:+UseSerialGC -XX:-UsePerfData -XX:GuaranteedSafepointInterval=0 \
    -Djava.net.preferIPv4Stack=true -Dorg.slf4j.simpleLogger.defaultLogLevel="${LOG_LEVEL:-${KAFKA_TOOLS_LOG4J_LOGLEVEL:-warn}}" \
    ${KAFKA_HEAP_OPTS:--Xms32m -Xmx192m} $KAFKA_JVM_PERFORMANCE_OPTS $KAFKA_OPTS "$@"
