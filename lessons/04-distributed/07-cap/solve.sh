# What a machine types to pass the lesson.

## step: together
docker exec anna labctl wait append one 'It was a dark night.'
docker exec ben labctl wait append one 'The phone rang.'
docker exec anna labctl wait check converged
#: answer lost-property = availability

## step: refuse
docker network disconnect cafe ben
docker exec anna labctl append one 'It rang again.'
docker exec ben labctl append one 'Nobody answered.'
docker network connect cafe ben
docker exec ben labctl wait append one 'Nobody answered.'
# a write is acknowledged before its third copy has arrived
docker exec anna labctl wait check converged
#: answer cut = refuse
#: answer majority = confirm

## step: accept
docker exec anna labctl set partition=ap
docker network disconnect cafe ben
docker exec anna labctl append two 'The caller was the butler.'
docker exec ben labctl append two 'The caller was the sea.'
docker network connect cafe ben
docker exec anna labctl wait check converged
#: answer ending = Only Ben's ending

## step: merge
# a copy that one laptop still owes another would be merged by the new rule on one side only
while docker exec anna labctl status | grep -Eq '(anna|ben|cleo): [0-9]'; do sleep 0.5; done
docker exec anna labctl set conflicts=merge
docker network disconnect cafe ben
docker exec anna labctl append epilogue 'Anna wrote this.'
docker exec ben labctl append epilogue 'Ben wrote this.'
docker network connect cafe ben
docker exec anna labctl wait check converged

## step: etcd
docker compose down -t 1
docker compose -f etcd.yaml up -d
until docker exec etcd-3 etcdctl put ending butler; do sleep 1; done
docker network disconnect etcd_default etcd-3
until docker exec etcd-1 etcdctl put ending sea; do sleep 1; done
docker exec etcd-3 etcdctl get ending --consistency=s
#: answer answers = serializable
