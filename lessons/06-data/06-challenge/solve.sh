# What a machine types to pass the lesson.

## step: topic
#: save replicas.json
kafka-reassign-partitions.sh --bootstrap-server kafka1:9092 --reassignment-json-file replicas.json --execute
kafka-configs.sh --bootstrap-server kafka1:9092 --alter --topic sales-{{shop}} --add-config min.insync.replicas=2
while kcat -b kafka1 -m 60 -L -t sales-{{shop}} | grep isrs | grep -v 'isrs: .,.,.'; do sleep 3; done

## step: confirm
sed -i 's/acks=1/acks=all || exit 1/' checkout.sh

## step: sequence
# With this prefix, the keys of ada, ben and ida all hash to the same one of three partitions.
sed -i 's/-k "$number"/-k "customer:$customer"/' checkout.sh

## step: billing
#: save billing.sh

## step: shipping
kafka-consumer-groups.sh --bootstrap-server kafka1:9092 --timeout 60000 --group warehouse --reset-offsets --topic parcels-{{shop}}:0 --to-offset {{north}} --execute
kafka-consumer-groups.sh --bootstrap-server kafka1:9092 --timeout 60000 --group warehouse --reset-offsets --topic parcels-{{shop}}:1 --to-offset {{south}} --execute
