/** The promises of the images that keep things: databases, caches, queues, and a registry. */
// @tests-packs redis memcached registry postgres
import { keepPromises } from "./test-contracts";
import { has, logs, once } from "./contracts";

keepPromises([
    {
        ref: "redis",
        inside: {
            programs: has("redis-server redis-cli redis-benchmark redis-check-aof redis-check-rdb redis-sentinel gosu"),
            "the user redis is 999": "[ $(id -u redis) = 999 ]",
        },
        outside: {
            "options alone are for the server, which keeps /data and runs as redis": `docker run -d --name first -v promised:/data redis --save 60 1 --appendonly yes --requirepass pw
${once("first", `[ "$(docker exec first redis-cli -a pw --no-auth-warning ping)" = PONG ]`)}
docker exec first sh -c 'redis-cli -a pw --no-auth-warning set k v && [ "$(stat -c %U appendonlydir)" = redis ] && redis-cli ping | grep NOAUTH'`,
            "what it says is in the container's log": logs("first", "Ready to accept connections"),
            "a .conf file alone is for the server, too; data outlive the container": `docker rm -f first; printf 'appendonly yes\\nmaxmemory 20mb\\n' >/tmp/redis.conf
docker run -d --name first -v promised:/data -v /tmp/redis.conf:/usr/local/etc/redis/redis.conf redis /usr/local/etc/redis/redis.conf
${once("first", `[ "$(docker exec first redis-cli get k)" = v ]`)}
docker exec first redis-cli config get maxmemory | grep 20971520`,
            "other containers may come in without a password": `docker run --rm --link first:store redis redis-cli -h store get k | grep '^v$'`,
        },
    },
    {
        ref: "memcached:1.6",
        inside: { "programs, and a user of number 11211": `${has("memcached bash")} && [ $(id -u) = 11211 ]` },
        outside: {
            "options alone are for it, and it keeps what it is given": `docker run -d --name first memcached:1.6 -m 32
${once("first", `printf 'set k 0 0 1\\r\\nv\\r\\nget k\\r\\nstats\\r\\nquit\\r\\n' | docker exec -i first bash -c 'exec 3<>/dev/tcp/127.0.0.1/11211 && cat >&3 && cat <&3' >/tmp/answers`)}
grep '^STORED' /tmp/answers && grep '^VALUE k 0 1' /tmp/answers && grep 'STAT limit_maxbytes 33554432' /tmp/answers`,
        },
    },
    {
        ref: "registry:2",
        inside: {
            "its program and its settings": `${has("registry")} && [ -f /etc/docker/registry/config.yml ] && registry --version`,
        },
        outside: {
            "takes an image without login, and keeps it in /var/lib/registry": `docker run -d --name first -p 5001:5000 -v promised:/var/lib/registry registry:2
${once("first", "curl -sf http://localhost:5001/v2/")}
docker tag hello-world localhost:5001/greeting && docker push -q localhost:5001/greeting && docker rmi localhost:5001/greeting && docker exec first ls /var/lib/registry/docker/registry/v2/repositories/greeting`,
            "requests are in the container's log": logs("first", "PUT /v2/greeting/manifests/latest"),
            "garbage-collect":
                "docker exec first registry garbage-collect --delete-untagged /etc/docker/registry/config.yml",
        },
    },
    {
        ref: "postgres:17",
        inside: {
            programs: has(
                "postgres psql pg_dump pg_dumpall pg_restore pg_isready initdb pg_ctl createdb createuser pgbench gosu",
            ),
            "the user postgres is 999": "[ $(id -u postgres) = 999 ] && [ $(id -g postgres) = 999 ]",
            "a folder for the first start": "[ -d /docker-entrypoint-initdb.d ]",
            extensions:
                "cd /usr/share/postgresql/17/extension && ls pgcrypto.control uuid-ossp.control hstore.control pg_trgm.control citext.control postgres_fdw.control",
            "says which password is missing, and ends with 1":
                "docker-entrypoint.sh postgres >/tmp/words 2>&1; [ $? = 1 ] && grep 'superuser password is not specified' /tmp/words",
            "a variable and its file exclude each other":
                "! POSTGRES_PASSWORD=x POSTGRES_PASSWORD_FILE=/x docker-entrypoint.sh postgres >/tmp/words 2>&1 && grep 'are exclusive' /tmp/words",
        },
        outside: {
            "secrets from files, and scripts of each kind": `mkdir -p /tmp/p/init && cd /tmp/p && printf secret >pw && printf app >user && printf shop >db && echo 'CREATE TABLE t(n int); INSERT INTO t VALUES (1);' >init/1.sql && echo 'INSERT INTO t VALUES (2);' | gzip >init/2.sql.gz && printf '#!/bin/bash\\npsql -v ON_ERROR_STOP=1 --username "$POSTGRES_USER" --dbname "$POSTGRES_DB" -c "INSERT INTO t VALUES (3)"\\n' >init/3.sh && echo 'docker_process_sql -c "INSERT INTO t VALUES (4)"' >init/4.sh && chmod +x init/3.sh && echo no >init/5.txt
docker run -d --name first -v promised:/var/lib/postgresql/data -v /tmp/p/init:/docker-entrypoint-initdb.d:ro -v /tmp/p:/run/secrets:ro -e POSTGRES_PASSWORD_FILE=/run/secrets/pw -e POSTGRES_USER_FILE=/run/secrets/user -e POSTGRES_DB_FILE=/run/secrets/db postgres:17
${once("first", "docker exec first pg_isready -q -h 127.0.0.1")}
[ "$(docker exec -e PGPASSWORD=secret first psql -h "$(docker inspect -f '{{.NetworkSettings.IPAddress}}' first)" -U app shop -tAc 'SELECT count(*) FROM t')" = 4 ]`,
            "a wrong password is refused":
                "! docker exec -e PGPASSWORD=wrong first psql -h \"$(docker inspect -f '{{.NetworkSettings.IPAddress}}' first)\" -U app shop -tAc 'SELECT 1'",
            "the log names the scripts, and those it leaves alone": `${logs("first", "running /docker-entrypoint-initdb.d/1.sql")} && ${logs("first", "ignoring /docker-entrypoint-initdb.d/5.txt")} && ${logs("first", "PostgreSQL init process complete; ready for start up.")}`,
            "SIGINT ends it": `docker stop -t 60 first && [ $(docker inspect -f '{{.State.ExitCode}}' first) = 0 ]`,
            "with data in its volume it sets up nothing, and says so": `docker rm first; docker run -d --name first -v promised:/var/lib/postgresql/data postgres:17
${once("first", "docker exec first pg_isready -q")}
${logs("first", "PostgreSQL Database directory appears to contain a database; Skipping initialization")} && [ "$(docker exec first psql -U app shop -tAc 'SELECT count(*) FROM t')" = 4 ]; docker rm -f first`,
            "trust asks for no password; data and log of changes in other folders": `docker run -d --name second -e POSTGRES_HOST_AUTH_METHOD=trust -e PGDATA=/elsewhere/data -e POSTGRES_INITDB_WALDIR=/elsewhere/wal postgres:17
${once("second", "docker exec second pg_isready -q -h 127.0.0.1")}
docker exec second sh -c 'psql -h "$(hostname -i)" -U postgres -tAc "SELECT 1" && ls -d /elsewhere/data/base && [ "$(readlink /elsewhere/data/pg_wal)" = /elsewhere/wal ]'`,
        },
    },
]);
