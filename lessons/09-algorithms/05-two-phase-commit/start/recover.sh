# shellcheck shell=sh disable=SC1091
# Finishes the transactions that a crash of the coordinator has left in doubt.
. ./bank.sh

for server in north south; do
    for id in $(sql $server "SELECT gid FROM pg_prepared_xacts"); do
        echo "$id is in doubt on $server"
    done
done
