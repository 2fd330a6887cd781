#!/bin/sh
# One transaction, so that the API sees all of the old results or all of the new.
for table in stations model; do
    echo "DELETE FROM $table;"
    for file in "/results/$table"/*.csv; do
        printf '%s\n' "\\copy $table FROM '$file' CSV HEADER"
    done
done | psql --single-transaction -v ON_ERROR_STOP=1 -f -
