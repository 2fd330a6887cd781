# shellcheck shell=sh
fail() { echo "$1"; exit 1; }

# eventually SECONDS COMMAND...
eventually() {
    end=$(($(date +%s) + $1))
    shift
    until "$@"; do
        [ "$(date +%s)" -lt $end ] || return 1
        sleep 2
    done
}

# begin NAME COMMAND: runs it in the background, because it may need more than the ten minutes that a test's command has.
begin() { setsid sh -c "$2; echo \$? > /root/$1.status" > "/root/$1.log" 2>&1 < /dev/null & }

# succeeded NAME COMMAND
succeeded() {
    status=$(cat "/root/$1.status" 2> /dev/null)
    [ "$status" != 0 ] || return 0
    tail -n 12 "/root/$1.log"
    [ -n "$status" ] || fail "$2 is still running."
    fail "$2 exited with $status."
}

# Sets $id to the service's running container.
container() {
    id=$(docker ps -q -f "label=com.docker.compose.service=$1" -f label=com.docker.compose.oneoff=False -f status=running | head -n 1)
    [ -n "$id" ] || fail "The service $1 isn't running."
}

# The container's health check, whatever its schedule.
probe() {
    shell=$(docker inspect -f '{{if eq (index .Config.Healthcheck.Test 0) "CMD-SHELL"}}/bin/sh -c{{end}}' "$1")
    # shellcheck disable=SC2016,SC2086 # a Go template; $shell is two words, or none
    docker inspect -f '{{range $at, $word := .Config.Healthcheck.Test}}{{if $at}}{{$word}}{{"\x00"}}{{end}}{{end}}' "$1" | head -c -1 |
        timeout 60 xargs -0r docker exec "$1" $shell > /dev/null 2>&1
}

# Prints "STATION TRIPS MEAN" for each station, and "model INTERCEPT SLOPE". The tests' own copy is out of the containers' reach.
expected() {
    awk -F, 'NR > 1 && !seen[$0]++ && $2 != "" && $3 + 0 > 0 && $4 + 0 > 0 {
            trips[$2]++; minutes[$2] += $4; n++; x += $3; y += $4; xx += $3 * $3; xy += $3 * $4
        } END {
            for (name in trips) printf "%s %d %.6f\n", name, trips[name], minutes[name] / trips[name]
            slope = (n * xy - x * y) / (n * xx - x * x)
            printf "model %.6f %.6f\n", (y - slope * x) / n, slope
        }' /root/trips.csv
}

# rows FOLDER: those of its CSV files, with spaces between the cells.
rows() { for file in "$1"/*.csv; do [ ! -f "$file" ] || awk 'NR > 1 && NF' "$file"; done | tr -d '\r"' | tr , ' '; }

# headed FOLDER HEADER
headed() {
    [ -n "$(rows "$1")" ] || fail "$1 has no CSV file with a row."
    for file in "$1"/*.csv; do
        [ ! -s "$file" ] || [ "$(head -n 1 "$file" | tr -d '\r"')" = "$2" ] || fail "$file doesn't begin with the line $2."
    done
}

# near ONE OTHER TOLERANCE
near() { [ -n "$1" ] && awk -v a="$1" -v b="$2" -v most="$3" 'BEGIN { exit !(a - b <= most && b - a <= most) }'; }

# agrees NAME TOLERANCE: compares the two figures of a row of the job's.
agrees() {
    # shellcheck disable=SC2046 # three words each
    set -- "$2" $(expected | grep "^$1 ") $(grep "^$1 " /root/computed)
    [ $# = 7 ] || { echo "The results should have exactly one complete row for $2."; return 1; }
    near "$6" "$3" "$1" && near "$7" "$4" "$1" && return
    echo "For $2, the results have $6 and $7 instead of $3 and $4."
    return 1
}

# These three need $id to be the database's container. While it's being initialised, it has no TCP port.
listening() { docker exec "$id" pg_isready -q -h 127.0.0.1 2> /dev/null; }
sql() { docker exec "$id" psql -U postgres -qAt -F , -c 'SET client_min_messages = error' -c "$1"; }
holds() {
    found=$(sql 'TABLE stations ORDER BY name; TABLE model' | tr '\n' ' ')
    [ "$found" = "$1 " ] || fail "The files have the rows $1, but the tables have ${found:-none}."
}

# So that a database without them costs only its own points.
ensure_tables() {
    container db
    eventually 60 listening || fail "The database doesn't accept connections."
    sql "$(sed 's/CREATE TABLE/& IF NOT EXISTS/' /srv/given/schema.sql)"
}

# load STATION STATION MODEL: runs the loader on these rows, in files such as Spark writes.
load() {
    rm -rf results/stations results/model
    mkdir -p results/stations results/model
    printf 'name,trips,mean_minutes\n%s\n' "$1" > results/stations/part-00000-a-c000.csv
    printf 'name,trips,mean_minutes\n%s\n' "$2" > results/stations/part-00001-a-c000.csv
    printf 'intercept,slope\n%s\n' "$3" > results/model/part-00000-b-c000.csv
    touch results/stations/_SUCCESS results/model/_SUCCESS
    echo crc > results/stations/.part-00000-a-c000.csv.crc
    docker compose run --rm -T --no-deps load > /root/load.log 2>&1 < /dev/null || { tail -n 12 /root/load.log; fail "docker compose run --rm load fails."; }
}

status() { curl -s -m 100 -o /dev/null -w '%{http_code}' "$@"; }

# field PATH NAME: a number in the API's response.
field() { curl -fs -m 100 "localhost:8000$1" | tr -d ' \n' | sed -n "s/.*\"$2\":\([-+.0-9eE]*\).*/\1/p" | grep .; }
