#!/bin/sh
for table in stations model; do
    for file in "/results/$table"/*.csv; do
        printf '%s\n' "\\copy $table FROM '$file' CSV HEADER"
    done
done | psql --single-transaction -v ON_ERROR_STOP=1 -f -
