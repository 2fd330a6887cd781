# What a machine types to pass the lesson.

## step: unplug
#: on vm: docker kill node3
until [ "$(docker service ps timetable | grep 'Running  *Running' | grep -vc node3)" = 3 ]; do sleep 5; done
#: answer lost = It starts a new task on another node

## step: drain
#: on vm: docker start node3
until docker node ls | grep 'node3.*Ready'; do sleep 5; done
docker node update --availability drain node2
until [ "$(docker service ps timetable | grep 'Running  *Running' | grep -vc node2)" = 3 ]; do sleep 5; done
#: answer back = None

## step: managers
docker node promote node2
until docker node ls | grep 'node2.*Reachable'; do sleep 5; done
docker node promote node3
until [ "$(docker node ls | grep -cE 'Ready.*(Leader|Reachable)')" = 3 ]; do sleep 5; done
#: on vm: docker kill node2
until docker node ls | grep 'node2.*Down'; do sleep 5; done
docker service scale -d timetable=2
#: answer change = Yes, at once

## step: quorum
#: on vm: docker kill node3
until docker node ls 2>&1 | grep 'does not have a leader'; do sleep 5; done
#: answer alone = Its tasks respond, but the swarm cannot be managed

## step: recover
#: on vm: docker start node2 node3
until [ "$(docker node ls | grep -cE 'Ready.*(Leader|Reachable)')" = 3 ]; do sleep 5; done
until docker node update --availability active node2; do sleep 5; done
until docker service scale -d timetable=3; do sleep 5; done
until [ "$(docker service ps timetable | grep -c 'Running  *Running')" = 3 ]; do sleep 5; done
