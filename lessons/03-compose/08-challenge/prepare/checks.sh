# shellcheck shell=sh
# Shared by the checks, which run on a scratch copy of the project. They call Compose as rarely as they can: in the
# emulator, each call takes several seconds.

ledger=$SCRATCH-ledger-1
own=$PWD/$SCRATCH
mkdir -m 777 "$own"

fail() {
    echo "$1"
    exit 1
}

# retry TIMES COMMAND...: counts attempts, not seconds, so that a slow machine gets longer
retry() {
    left=$1
    shift
    until "$@" >/dev/null 2>&1; do
        [ $((left -= 1)) -gt 0 ] || return 1
        sleep 0.5
    done
}

# Prints what Compose says only if it fails. The student sees that below the reason.
compose() {
    said=$(docker compose "$@" 2>&1) || { echo "$said"; return 1; }
}

# override SERVICE SETTINGS
override() {
    file=$(mktemp "$own/XXXXXX.yaml")
    echo "services: { $1: { $2 } }" > "$file"
    COMPOSE_FILE=$COMPOSE_FILE:$file
}

# use_program SERVICE TEXT: the service also sees the folder $own, as /check
use_program() {
    printf '%s\n' "$2" > "$own/$1"
    chmod 755 "$own/$1"
    override "$1" "volumes: ['$own/$1:/app/bin/$1', '$own:/check']"
}

# load_with COMMAND: the ledger runs it in place of its fixed delay
load_with() {
    use_program ledger "$(printf %s "${ledger_program:?}" | sed "s|^sleep 8\$|$1|")"
}

# For checks that do not judge the ledger's slow start or the timing of its health check.
skip_loading() {
    load_with true
    override ledger 'healthcheck: { interval: 1s, timeout: 60s, retries: 30 }'
}

# ask_ledger QUERY
ask_ledger() {
    docker exec "$ledger" wget -qO- "http://127.0.0.1:{{ledger-port}}/?$1"
}

# logged SERVICE TEXT TIMES
logged() {
    [ "$(docker logs "$SCRATCH-$1-1" 2>&1 | grep -c "$2")" -ge "$3" ]
}

# outlasts CONTAINER SECONDS: whether its health check allows for a start that takes so long. Computed from the
# settings, because slow probes on a slow machine make any health check patient.
outlasts() {
    docker inspect -f '{{with .Config.Healthcheck}}{{printf "%d %d %d %d" .StartPeriod .StartInterval .Interval .Retries}}{{end}}' "$1" |
        awk -v seconds="$2" '{
            # in nanoseconds; 0 stands for the default
            early = $2 ? $2 : 5e9; interval = $3 ? $3 : 30e9; retries = $4 ? $4 : 3
            first_counted = $1 ? int(($1 + early - 1) / early) * early : interval
            exit (first_counted + (retries - 1) * interval < seconds * 1e9)
        }'
}
