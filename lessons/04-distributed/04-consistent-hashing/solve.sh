# What a machine types to pass the lesson.

## step: ring
#: save table.txt

## step: dead
docker exec node-a labctl wait load --fill --keys 60
docker kill node-d
docker exec node-a labctl wait get key37
docker start node-d
docker exec node-a labctl wait check converged
#: answer reader = E and F

## step: seventh
#: answer modulo = 49
#: answer ring = 5
#: save compose.yaml
docker compose up -d g
docker exec node-a labctl wait join g

## step: shares
# there may be a plan from the text
docker rm -f plan
docker run -d --name plan --hostname a labstore:1 --peers a,b,c,d,e,f,g --virtual-nodes 200
docker exec plan labctl wait ring | cut -c 1-13
