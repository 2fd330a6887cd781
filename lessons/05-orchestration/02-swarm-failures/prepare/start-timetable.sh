#!/bin/sh
# Runs on the manager. It waits for the tasks, so that the host which is unplugged first has one.
set -eu
docker service inspect timetable >/dev/null 2>&1 ||
    docker service create -d --name timetable --replicas 3 -p 8000:80 \
        --env 'NODE={{.Node.Hostname}}' --workdir /tmp \
        --no-resolve-image --stop-grace-period 1s \
        busybox sh -c 'echo "Next ferry 14:30, says $NODE" > index.html; exec httpd -f'
until docker service ls | grep -q 'timetable.*3/3'; do sleep 3; done
