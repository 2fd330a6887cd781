## step: departures
docker service update -d --publish-rm 80 --publish-add {{port}}:{{app-port}} station_departures

## step: announcer
printf radio-{{key}} | docker secret create radio_key -
docker service update -d --secret-add radio_key station_announcer

## step: planner
docker node update --label-add room={{room}} --availability active node2
until docker service ls | grep 'station_planner.*1/1'; do sleep 3; done
