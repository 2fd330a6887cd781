# shellcheck shell=bash
nodetool status; docker ps
cqlsh -e "CREATE KEYSPACE one WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}"
cqlsh -k one -e "CREATE TABLE t (a int PRIMARY KEY, b text); CONSISTENCY ALL; INSERT INTO t (a, b) VALUES (1, 'b')"
# shellcheck disable=SC2086 # a node's name is one word
for node in cassandra{1,2,3}; do cqlsh $node -e 'CONSISTENCY QUORUM; SELECT * FROM one.t'; done
