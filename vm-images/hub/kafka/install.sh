#!/bin/sh
# Adds Kafka to the openjdk image.
# shellcheck source=/dev/null
. /common/packages.sh
install_packages
useradd --uid 1000 --create-home appuser
install -d /opt/kafka/bin /opt/kafka/libs /etc/kafka/docker
install -d -o appuser -m 775 /opt/kafka/config /etc/kafka/secrets /mnt/shared/config /var/lib/kafka/data
install -m 755 /context/run /etc/kafka/docker/
install -m 644 /context/*.properties /etc/kafka/docker/
cd /opt/kafka || exit
install -m 755 /context/bin/* bin/
install -m 644 /context/jars/*.jar libs/
test -f "libs/kafka-clients-$VERSION.jar"

# tool NAME RUNNER CLASS
tool() {
    printf '#!/bin/sh\nexec /opt/kafka/bin/%s %s "$@"\n' "$2" "$3" >"bin/kafka-$1.sh"
    chmod 755 "bin/kafka-$1.sh"
}
tools=org.apache.kafka.tools
tool topics run-tool $tools.TopicCommand
tool configs run-tool kafka.admin.ConfigCommand
tool consumer-groups run-tool $tools.consumer.group.ConsumerGroupCommand
tool get-offsets run-tool $tools.GetOffsetShell
tool leader-election run-tool $tools.LeaderElectionCommand
tool metadata-quorum run-tool $tools.MetadataQuorumCommand
tool reassign-partitions run-tool $tools.reassign.ReassignPartitionsCommand
tool delete-records run-tool $tools.DeleteRecordsCommand
tool log-dirs run-tool $tools.LogDirsCommand
tool cluster run-tool $tools.ClusterTool
tool broker-api-versions run-tool $tools.BrokerApiVersionsCommand
# these read standard input or local files, or run until a signal comes
tool acls kafka-run-class.sh $tools.AclCommand
tool console-producer kafka-run-class.sh $tools.ConsoleProducer
tool console-consumer kafka-run-class.sh $tools.consumer.ConsoleConsumer
tool dump-log kafka-run-class.sh kafka.tools.DumpLogSegments
tool storage kafka-run-class.sh kafka.tools.StorageTool
tool server-start kafka-run-class.sh kafka.Kafka

javac -proc:none -cp 'libs/*' -d /tmp/classes /context/java/*.java
jar --create --file libs/drydock.jar -C /tmp/classes .
chmod 644 libs/drydock.jar
# The class archive records the jars' order and times. In the layer, every file has the time of the image below.
touch -r /etc/debian_version libs/*
printf -- '-cp %s\n' "$(printf '%s\n' /opt/kafka/libs/*.jar | paste -sd:)" >classpath
bash /context/list-classes.sh /tmp/classes.list
java @classpath -Xshare:dump -XX:SharedClassListFile=/tmp/classes.list -XX:SharedArchiveFile=classes.jsa >/dev/null
KAFKA_OPTS=-Xshare:on bin/kafka-topics.sh --version
