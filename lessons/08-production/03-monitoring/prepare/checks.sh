# shellcheck shell=sh

fail() {
    echo "$1"
    exit 1
}

# Sets $container to that of the service $1.
running() {
    container=$(docker ps -q -f status=running -f label=com.docker.compose.project=bookshop -f "label=com.docker.compose.service=$1" | head -n 1)
    [ -n "$container" ] || fail "The service $1 is not running. Start it; if it exits, read: docker compose logs $1"
}

# Sets $metrics. Waits for a shop that is still starting.
read_metrics() {
    until metrics=$(curl -s localhost:8083/metrics); do
        running shop
        sleep 2
    done
    echo "$metrics" | grep -q '^# TYPE' || fail "The shop has no metrics at /metrics. After an edit, run: docker compose restart shop"
}

# The sum of the samples that match $1, rounded down.
total() {
    echo "$metrics" | awk -v pattern="^$1" '$0 ~ pattern { sum += $NF } END { print int(sum) }'
}

api() {
    curl -fs "localhost:9090/api/v1/$1"
}

await_prometheus() {
    running prometheus
    until curl -fs -o /dev/null localhost:9090/-/ready; do
        sleep 2
        running prometheus
    done
}

# promtool tests the file, while Prometheus may still run an earlier version of it.
is_reloaded() {
    metrics=$(curl -fs localhost:9090/metrics) || fail "Prometheus did not respond. Check again."
    [ "$(total 'prometheus_config_last_reload_success_timestamp_seconds ')" -ge "$(stat -c %Y prometheus/rules.yml)" ]
}

# Runs promtool's unit tests $2 on the student's rules, of which $1 must be loaded. The comment in a failed query is the reason.
test_rules() {
    await_prometheus
    api rules | grep -qF "\"name\":\"$1\"" || fail "Prometheus has no rule called $1. Add it to rules.yml, and reload."
    if report=$(printf %s "$2" | docker exec -i "$container" promtool test rules /dev/stdin 2>&1); then
        is_reloaded || fail "rules.yml is right, but it has changed since Prometheus loaded it. Reload."
        return
    fi
    reason=$(echo "$report" | sed -n 's/.*# \([^"]*\)".*/\1/p' | head -n 1)
    [ -n "$reason" ] || echo "$report"
    fail "${reason:-Prometheus cannot evaluate rules.yml.}"
}
