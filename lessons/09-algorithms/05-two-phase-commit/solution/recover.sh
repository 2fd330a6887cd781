# shellcheck shell=sh disable=SC1091
# Finishes the transactions that a crash of the coordinator has left in doubt.
. ./bank.sh

for server in north south; do
    for id in $(sql $server "SELECT gid FROM pg_prepared_xacts"); do
        if grep -qxF "commit $id" decisions.log; then
            sql $server "COMMIT PREPARED '$id'"
        else
            sql $server "ROLLBACK PREPARED '$id'"
        fi
    done
done
