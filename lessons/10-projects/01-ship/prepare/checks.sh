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

# shows PATH TEXT
shows() { curl -fs -m 30 "localhost:8080$1" | grep -q -e "$2"; }

# Sets $id to the service's running container.
container() {
    id=$(docker ps -q -f "label=com.docker.compose.service=$1" -f label=com.docker.compose.oneoff=False -f status=running | head -n 1)
    [ -n "$id" ] || fail "The service $1 isn't running."
}

inspect() { docker inspect -f "$1" "$id"; }

# Sets $files to where the host sees the service's files.
files() {
    container "$1"
    # shellcheck disable=SC2034 # the checks read it
    files=/proc/$(inspect '{{.State.Pid}}')/root
}

# The service's health check, whatever its schedule.
probe() {
    shell=$(inspect '{{if eq (index .Config.Healthcheck.Test 0) "CMD-SHELL"}}/bin/sh -c{{end}}' 2> /dev/null)
    # shellcheck disable=SC2016,SC2086 # a Go template; $shell is two words, or none
    inspect '{{range $at, $word := .Config.Healthcheck.Test}}{{if $at}}{{$word}}{{"\x00"}}{{end}}{{end}}' | head -c -1 |
        timeout 90 xargs -0r docker exec "$id" $shell > /dev/null 2>&1
}
