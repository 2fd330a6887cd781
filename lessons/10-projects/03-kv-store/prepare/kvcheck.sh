#!/bin/sh
# Runs the image kv through a scenario: one container for each node, and one for the checker.
usage() {
    echo "Usage: kvcheck SCENARIO [--seed NUMBER] [--verbose]"
    echo "SCENARIO is a file of your own, or one of: $(cd /srv/kvcheck/scenarios && echo *.py | sed 's/\.py//g')"
    exit 2
}
case $1 in
    *.py) scenario=$1 ;;
    *) scenario=/srv/kvcheck/scenarios/$1.py ;;
esac
[ -f "$scenario" ] || usage
shift
count=$(sed -n 's/^NODES = \([1-7]\)\s*$/\1/p' "$scenario")
[ -n "$count" ] || { echo "The scenario needs a line such as NODES = 3, with at most 7."; exit 2; }

run=$(mktemp -d /tmp/kvcheck.XXXXXX)
name=${run#/tmp/}
trap 'docker ps -aq -f "name=$name" | xargs -r docker rm -fv > /dev/null; rm -rf "$run"' EXIT
trap 'exit 130' INT TERM
cp "$scenario" "$run/scenario.py"

words='{{range .Config.Entrypoint}}{{.}}{{"\x00"}}{{end}}{{range .Config.Cmd}}{{.}}{{"\x00"}}{{end}}'
docker image inspect -f "$words" kv > "$run/words" 2> /dev/null || { echo "There is no image kv. Run docker build -t kv . first."; exit 1; }
head -c -1 "$run/words" > "$run/command"
[ -s "$run/command" ] || { echo "The image kv has no CMD or ENTRYPOINT."; exit 1; }

# The nodes have no network and share no files, so the checker sees everything that passes between them.
for number in $(seq "$count"); do
    mkdir -m 755 "$run/n$number"
    mkfifo -m 644 "$run/n$number/control"
    xargs -0 docker run -d --name "$name-n$number" --network none --no-healthcheck --pids-limit 200 \
        --tmpfs /data:size=32m,mode=1777 -e DATA_DIR=/data -v "$run/n$number:/pipes:ro" -v /srv/kvcheck/node:/kvcheck:ro \
        --entrypoint /kvcheck/busybox kv sh /kvcheck/supervisor.sh /pipes < "$run/command" > /dev/null || exit
done
docker run --name "$name-checker" --init --network none -v "$run:/run/nodes" -v /srv/kvcheck/checker:/checker \
    python:3.13-slim python -uS /checker/main.py /run/nodes "$@" 2>&1
