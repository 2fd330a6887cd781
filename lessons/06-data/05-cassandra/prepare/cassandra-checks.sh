#!/bin/sh
# What the lesson's checks ask the ring. Each function leaves the response in $said.

fail() {
    echo "$*"
    exit 1
}

# count PATTERN: the lines of $said that match
count() { echo "$said" | grep -cE "$1"; }

# query NODE CQL: at the level ONE, which repairs nothing
query() {
    said=$(cqlsh "$1" -e "$2" 2>&1) || fail "$1 says: $(echo "$said" | sed 's/.*message="\([^"]*\)".*/\1/')"
}

# loaded KEYSPACE REPLICAS ADVICE
loaded() {
    query cassandra1 "SELECT name FROM $1.stations"
    [ "$(count '^ *(harbour|airport|forest)$')" = 3 ] || fail "$1.stations is missing some of the rows in stations.cql. Load the file again."
    said=$(nodetool getendpoints "$1" stations airport 2>&1) || fail "$said"
    [ "$(count '^172')" = "$2" ] || fail "$3 Change that with ALTER KEYSPACE, which has the same form as CREATE KEYSPACE, and load the file again."
}

# status NODE
status() { said=$(nodetool -h "$1" status sample 2>&1) || fail "$said"; }

# harbour NODE WIND: whether the node's own copy has that wind. $written is its timestamp.
harbour() {
    query "$1" "SELECT wind, writetime(wind) FROM weather.stations WHERE name = 'harbour'"
    written=$(echo "$said" | sed -n "s/^ *$2 | *//p")
    [ -n "$written" ]
}
