# What a machine types to pass the lesson.

## step: own
docker exec main labctl wait put mia '1 Old Street'
docker exec main labctl wait check converged
docker exec main labctl put mia '2 New Street'
docker exec copy1 labctl get mia
#: answer sees = 1 Old Street

## step: read
docker exec main labctl put mia '3 Garden Lane'
docker exec main labctl get mia
#: answer where = main

## step: dead
docker exec main labctl put order-1 lamp
docker kill main
docker exec copy1 labctl get order-1
docker start main
docker exec main labctl wait get order-1
#: answer works = Reading old addresses

## step: redis
docker rm -f main copy1 copy2
docker compose -f redis.yaml up -d
docker exec redis-1 redis-cli set order-1 lamp
until docker exec redis-2 redis-cli get order-1 | grep lamp; do sleep 2; done
until docker logs sentinel | grep +slave; do sleep 2; done
docker network disconnect redis redis-1
docker exec redis-1 redis-cli set order-2 chair
until docker logs sentinel | grep +switch-master; do sleep 2; done
#: answer alone = It confirms the order

## step: back
docker network connect --ip 172.30.0.1 redis redis-1
until docker exec redis-1 redis-cli info replication | grep link_status:up; do sleep 2; done
#: answer chair = Neither of them
#: answer why = The master confirmed the order before a replica had it
