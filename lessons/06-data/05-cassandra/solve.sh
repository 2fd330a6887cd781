# What a machine types to pass the lesson.

## step: store
cqlsh -e "CREATE KEYSPACE trial WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}"
cqlsh -k trial -f stations.cql

## step: tokens
#: answer owner = cassandra2 (172.28.1.3)

## step: replicate
cqlsh -e "CREATE KEYSPACE IF NOT EXISTS weather WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}"
cqlsh -k weather -f stations.cql

## step: cut
iptables -I DOCKER-USER -s 172.28.1.4 -d 172.28.1.2,172.28.1.3 -j DROP
iptables -I DOCKER-USER -s 172.28.1.2,172.28.1.3 -d 172.28.1.4 -j DROP
until nodetool status weather | grep 'DN.*172.28.1.4'; do sleep 10; done
cqlsh -e "CONSISTENCY QUORUM; UPDATE weather.stations SET wind = 90 WHERE name = 'harbour'"
#: answer majority = ONE and QUORUM

## step: minority
cqlsh cassandra3 -e "CONSISTENCY ONE; UPDATE weather.stations SET wind = 25 WHERE name = 'harbour'"
#: answer stale = 20

## step: heal
iptables -D DOCKER-USER -s 172.28.1.4 -d 172.28.1.2,172.28.1.3 -j DROP
iptables -D DOCKER-USER -s 172.28.1.2,172.28.1.3 -d 172.28.1.4 -j DROP
until cqlsh -e "CONSISTENCY ALL; SELECT * FROM weather.stations WHERE name = 'harbour'"; do sleep 10; done
#: answer winner = 25, which was written later
