# shellcheck shell=bash
docker node ls; docker service ls; docker ps
docker service create --name web --replicas 3 -p 8080:80 --init busybox httpd -f -p 80 -h /etc
docker service ls; docker service ps web; curl -s -m 20 127.0.0.1:8080/hostname
docker service update --detach --env-add A=1 web; docker node update --label-add a=b node2; docker service inspect --pretty web
docker service scale web=2; docker service logs web; docker service rm web
