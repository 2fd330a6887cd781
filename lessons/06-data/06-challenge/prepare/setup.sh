# shellcheck shell=sh
# setup.sh SHOP PRICE SHIPPED SHIPPED: the last two count the shipped parcels of each partition.
# It may run again after a failure, so it fills only what is empty.
set -e

# A busy broker may let a request time out.
again() { "$@" || "$@" || "$@"; }

create() { again kafka-topics.sh --bootstrap-server kafka1:9092 --create --if-not-exists --topic "$@"; }

# fill TOPIC OPTION...
fill() {
    found=$(again kcat -b kafka1 -m 60 -C -e -q -t "$@" < /dev/null)
    [ -n "$found" ] || kcat -b kafka1 -m 60 -P -K: -X max.in.flight=1 -t "$@"
}

# The Kafka lesson may have left them paused.
docker unpause kafka2 kafka3 2> /dev/null || true

create "sales-$1" --replica-assignment 1,2,3
create "parcels-$1" --replica-assignment 1:2:3,1:3:2
printf '%s\n' "1001:1001 ada 12" "1002:1002 ben $2" "1003:1003 ada 30" "1002:1002 ben $2" "1004:1004 ida 12" "1005:1005 ben 8" | fill "sales-$1"
seq -f 'north:parcel-%g' 501 2 539 | fill "parcels-$1" -p 0
seq -f 'south:parcel-%g' 502 2 540 | fill "parcels-$1" -p 1
{ seq -f 'parcel-%g' 501 2 539 | head -n "$3"; seq -f 'parcel-%g' 502 2 540 | head -n "$4"; } | sort > shipped.txt
for place in "0 --to-latest" "1 --to-earliest"; do
    again kafka-consumer-groups.sh --bootstrap-server kafka1:9092 --timeout 60000 --group warehouse \
        --reset-offsets --execute --topic "parcels-$1:${place% *}" "${place#* }"
done
