#!/bin/bash
# list-classes.sh FILE: uses two nodes and the tools, and lists the classes that the first loads.
# Parsing and verifying those is much of a start, which a class archive saves.
set -euo pipefail
net=127.0.1
export CQLSH_HOST=$net.1 CQLSH_PORT=19542
nodes=()
trap 'kill -9 "${nodes[@]}" 2>/dev/null || true' EXIT
for node in 2 1; do
    export NODETOOL_SERVER=$net.$node/19598
    CASSANDRA_LISTEN_ADDRESS=$net.$node CASSANDRA_RPC_ADDRESS=$net.$node CASSANDRA_SEEDS=$net.1,$net.2 CASSANDRA_ENDPOINT_SNITCH=GossipingPropertyFileSnitch \
        cassandra -f -XX:DumpLoadedClassList=/tmp/$node.list -Dcassandra.storagedir=/tmp/$node -Dcassandra.allow_unsafe_join=true \
        -Dcassandra.storage_port=19500 -Dcassandra.native_transport_port=$CQLSH_PORT &
    nodes+=($!)
done
until [ "$(nodetool status 2>/dev/null | grep -c '^UN')" = 2 ]; do
    for node in "${nodes[@]}"; do kill -0 "$node"; done
    sleep 2
done
cqlsh -e "CREATE KEYSPACE k WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};
    CREATE TABLE k.t (a text, b int, c timestamp, PRIMARY KEY (a, b));
    CONSISTENCY ALL;
    INSERT INTO k.t (a, b) VALUES ('a', 1); UPDATE k.t SET c = 0 WHERE a = 'a' AND b = 1;
    SELECT JSON token(a), writetime(c) FROM k.t; DESCRIBE k;"
for command in flush ring info 'getendpoints k t a' 'repair --full k'; do xargs nodetool <<<"$command"; done
cqlsh -e "SELECT * FROM k.t WHERE a = 'a'; DELETE FROM k.t WHERE a = 'a'; DROP KEYSPACE k"
kill "${nodes[@]}"
wait
cp /tmp/1.list "$1"
