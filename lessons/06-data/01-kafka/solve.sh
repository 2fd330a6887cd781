# What a machine types to pass the lesson.

## step: topic
kafka-topics.sh --bootstrap-server kafka1:9092 --create --topic orders --partitions 3 --replication-factor 3 --config min.insync.replicas=2

## step: keys
kcat -b kafka1 -P -t orders -K: < orders.txt
#: answer order = Those of the same customer

## step: groups
kcat -b kafka1 -G billing -X auto.offset.reset=earliest -e -q orders
kcat -b kafka1 -G shipping -X auto.offset.reset=earliest -e -q orders
#: answer second = All orders

## step: replay
kafka-consumer-groups.sh --bootstrap-server kafka1:9092 --group billing --topic orders --reset-offsets --to-earliest --execute

## step: lose-one
docker pause kafka3
until kcat -b kafka1 -L -t orders | grep '2 brokers'; do sleep 5; done
echo 'ida:ordered peonies' | kcat -b kafka1 -P -t orders -K: -X acks=all
#: answer leader = Another of its replicas becomes the leader

## step: lose-two
docker pause kafka2
until kcat -b kafka1 -L -t orders | grep '1 brokers'; do sleep 5; done
echo 'ada:ordered daisies' | kcat -b kafka1 -P -t orders -K: -X acks=1
#: answer alone = It is refused

## step: recover
docker unpause kafka2 kafka3
until [ "$(kcat -b kafka1 -L -t orders | grep -c 'isrs: .,.,.')" = 3 ]; do sleep 5; done

## step: table
kafka-topics.sh --bootstrap-server kafka1:9092 --create --topic stock --partitions 1 --replication-factor 3 --config cleanup.policy=compact --config segment.ms=1 --config min.cleanable.dirty.ratio=0.01
kcat -b kafka1 -P -t stock -K: < stock.txt
echo 'asters:30' | kcat -b kafka1 -P -t stock -K:
until [ "$(kcat -b kafka1 -C -t stock -e -q -K: | grep -c tulips)" = 1 ]; do sleep 5; done
#: answer offset = 4
