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

# Returns once `up` has ended and no health check is pending, or one has proved faulty, or after seven minutes.
await_services() {
    deadline=$(($(date +%s) + 420))
    while [ ! -e /root/faulty ] && [ "$(date +%s)" -lt $deadline ]; do
        status=$(cat /root/up.status 2> /dev/null)
        docker ps -f health=starting --format '{{.ID}} {{.Label "com.docker.compose.service"}}' > /root/starting
        [ -z "$status" ] || { [ "$status" = 0 ] && [ -s /root/starting ]; } || return 0
        while read -r id service; do
            # 8080 and 9042, in hexadecimal. Each is the last port that its program opens.
            case $service in master) port=1F90 ;; cassandra) port=2352 ;; *) continue ;; esac
            grep -qs ":$port [0:]* 0A " "/proc/$(docker inspect -f '{{.State.Pid}}' "$id")"/net/tcp* || continue
            eventually 60 probe "$id" || { echo "$service" > /root/faulty; break; }
        done < /root/starting
        sleep 15
    done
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
