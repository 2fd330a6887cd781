# What a machine types to pass the lesson.

## step: form
docker swarm init --advertise-addr 10.9.0.1
docker swarm join-token -q worker > token
#: on node2: docker swarm join --token "$(cat token)" 10.9.0.1:2377
#: on node3: docker swarm join --token "$(cat token)" 10.9.0.1:2377
until [ "$(docker node ls | grep -c Ready)" = 3 ]; do sleep 3; done
#: answer worker = An error

## step: service
docker service create -d --name timetable -p 8000:80 \
    --env 'NODE={{.Node.Hostname}}' --workdir /tmp \
    --no-resolve-image --stop-grace-period 1s \
    busybox sh -c 'echo "Next ferry 14:30, says $NODE" > index.html; exec httpd -f'
#: answer mesh = All three

## step: scale
docker service scale -d timetable=3

## step: heal
docker kill $(docker ps -q --filter name=timetable)
until docker service ps timetable | grep Failed && docker service ls | grep 3/3; do sleep 3; done
#: answer killed = It starts a new container

## step: place
docker service ps tickets || docker service create -d --name tickets \
    --constraint node.labels.device==printer \
    --no-resolve-image --stop-grace-period 1s busybox sleep 365d
docker node update --label-add device=printer node3
until docker service ls | grep 'tickets.*1/1'; do sleep 3; done
