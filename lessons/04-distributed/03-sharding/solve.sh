# What a machine types to pass the lesson.

## step: find
docker exec s1 labctl wait load --fill --keys 100
#: answer shard = s2

## step: down
docker kill s2
docker exec s1 labctl get key37
docker exec s1 labctl get key42
docker start s2
docker exec s1 labctl wait get key42
#: answer who = Those on the other three servers

## step: modulo
docker exec s1 labctl join s5
#: answer moved = 85

## step: ring
#: save compose.yaml
docker rm -f s1 s2 s3 s4 s5
docker compose up -d
docker exec s1 labctl wait load --fill --keys 100
docker exec s1 labctl wait join s5
#: answer moved-on-ring = 22

## step: redis
docker rm -f s1 s2 s3 s4 s5
sh cluster.sh
docker exec redis-1 redis-cli set key23 Berlin
docker exec redis-1 redis-cli -c set key23 Berlin
#: answer server = The client should ask the server at this address

## step: reshard
seq -f 'set key%g Berlin' 100 | docker exec -i redis-1 redis-cli -c | grep -c OK
from=$(docker exec redis-1 redis-cli cluster myid)
to=$(docker exec redis-2 redis-cli cluster myid)
docker exec redis-1 redis-cli --cluster reshard redis-1:6379 --cluster-from $from --cluster-to $to --cluster-slots 100 --cluster-yes | grep -v '^ '
#: answer with-slots = About 1

## step: takeover
docker kill redis-3
until docker exec redis-1 redis-cli -c get key23 | grep Berlin; do sleep 2; done
#: answer dead-master = After some seconds, from another server
