# shellcheck shell=sh
fail() { echo "$1"; exit 1; }

# eventually SECONDS COMMAND...
eventually() {
    end=$(($(date +%s) + $1))
    shift
    until "$@"; do
        [ "$(date +%s)" -lt $end ] || return 1
        sleep 3
    done
}

# Sets $id to the service's running container.
container() {
    id=$(docker ps -q -f "label=com.docker.compose.service=$1" -f label=com.docker.compose.oneoff=False -f status=running | head -n 1)
    [ -n "$id" ] || fail "The service $1 isn't running."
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

cql() { container cassandra; docker exec "$id" cqlsh -e "$1"; }

# The same from Cassandra. cqlsh is slow to start, so it is asked once.
stored() {
    [ -s /root/stored ] ||
        cql "SELECT JSON name, trips, mean_minutes FROM bikes.stations; SELECT JSON name, intercept, slope FROM bikes.model" 2> /dev/null |
        sed -n 's/"[a-z_]*"://g; s/[",}]//g; s/^ *{ *//p' | sed 's/^minutes /model /' > /root/stored
    cat /root/stored
}

# near ONE OTHER TOLERANCE
near() { [ -n "$1" ] && awk -v a="$1" -v b="$2" -v most="$3" 'BEGIN { exit !(a - b <= most && b - a <= most) }'; }

# agrees NAME TOLERANCE: compares the two figures of a row.
agrees() {
    # shellcheck disable=SC2046 # three words each
    set -- "$2" $(expected | grep "^$1 ") $(stored | grep "^$1 ")
    [ $# = 7 ] || { echo "Cassandra has no complete row for $2."; return 1; }
    near "$6" "$3" "$1" && near "$7" "$4" "$1" && return
    echo "For $2, Cassandra has $6 and $7 instead of $3 and $4."
    return 1
}

status() { curl -s -m 100 -o /dev/null -w '%{http_code}' "$@"; }

# field PATH NAME: a number in the API's response.
field() { curl -fs -m 100 "localhost:8000$1" | tr -d ' \n' | sed -n "s/.*\"$2\":\([-+.0-9eE]*\).*/\1/p" | grep .; }

master() { curl -fs -m 100 localhost:8080/json/ | tr -d ' \n'; }
