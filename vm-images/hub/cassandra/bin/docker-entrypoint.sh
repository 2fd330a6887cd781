#!/bin/bash
set -eu
case ${1:--} in -*) set -- cassandra -f "$@" ;; esac
if [ "$1" = cassandra ] && [ $UID = 0 ]; then
    chown -R cassandra /var/lib/cassandra
    exec gosu cassandra "$@"
fi
exec "$@"
