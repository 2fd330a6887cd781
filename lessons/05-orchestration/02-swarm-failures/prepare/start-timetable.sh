#!/bin/sh
# Runs on the manager. The lesson begins with one task on each node.
set -eu

# `docker service ls` would also count a task that is being replaced.
nodes_of_running_tasks() {
    docker service ps --filter desired-state=running --format '{{.Node}} {{.CurrentState}}' timetable |
        awk '$2 == "Running" { print $1 }'
}

wait_for_tasks() {
    until [ "$(nodes_of_running_tasks | wc -l)" = "$1" ]; do sleep 3; done
}

wait_for_nodes() {
    until [ "$(docker node ls | grep -c Ready)" = 3 ]; do sleep 3; done
}

docker service inspect timetable >/dev/null 2>&1 ||
    docker service create -d --name timetable --replicas 1 -p 8000:80 \
        --env 'NODE={{.Node.Hostname}}' --workdir /tmp \
        --no-resolve-image --stop-grace-period 1s \
        busybox sh -c 'echo "Next ferry 14:30, says $NODE" > index.html; exec httpd -f'

# Tasks start one at a time: on a slow computer, three at once can make the workers miss their heartbeats.
# Swarm does not move a task back to a node that was down, so an uneven result needs another round.
until [ "$(nodes_of_running_tasks | sort -u | wc -l)" = 3 ]; do
    for replicas in 1 2 3; do
        wait_for_nodes
        docker service scale -d "timetable=$replicas"
        wait_for_tasks "$replicas"
    done
done
