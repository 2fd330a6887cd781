# Starts six Redis servers, and makes one cluster of them:
# three masters, each with a replica.
set -e
servers="redis-1 redis-2 redis-3 redis-4 redis-5 redis-6"

# Remove what an earlier attempt has left.
docker rm -f -v $servers > /dev/null 2>&1
docker network rm -f slots > /dev/null

docker network create slots > /dev/null

# --hz 2: housekeeping twice a second instead of ten times,
# because all six share one slow processor.
for name in $servers; do
    echo "Starting $name"
    docker run -d --name $name --network slots redis:8 \
        --cluster-enabled yes \
        --cluster-node-timeout 5000 \
        --cluster-announce-hostname $name \
        --cluster-preferred-endpoint-type hostname \
        --hz 2 \
        --repl-diskless-sync-delay 0 > /dev/null
done

docker exec -i redis-1 sh -es $servers << 'END'
for name; do
    until redis-cli -h $name ping > /dev/null 2>&1
    do sleep 0.5; done
done
redis-cli --cluster create $(printf '%s:6379 ' "$@") \
    --cluster-replicas 1 --cluster-yes > created ||
    { cat created; exit 1; }
grep -E '^(Master|Adding)' created

# Each server finds out for itself that all is well,
# and learns the others' names a little later.
for name; do
    until redis-cli -h $name cluster info | grep -q state:ok
    do sleep 0.5; done
    while redis-cli -h $name cluster nodes | grep -qv redis-
    do sleep 0.5; done
done
END
echo "The cluster is ready."
