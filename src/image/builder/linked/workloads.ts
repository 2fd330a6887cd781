/**
 * What the build runs to learn which code to link. They are what students do, but not the benchmark's commands or
 * programs: a module must help with work that it has not seen.
 */

export interface Workload {
    name: string;
    /** The repositories whose programs it runs. None: it is the system's. */
    images: string[];
    /** What it needs. The first has its images. */
    packs: string[];
    /** By path below the folder in which the commands run. */
    files: Record<string, string>;
    /** Typed in a terminal, where programs draw their progress. */
    commands: string[];
}

const times = (count: number, command: string): string => `for n in $(seq ${count}); do ${command} || break; done`;

const awaitSuccess = (command: string): string => `timeout 300 sh -c 'until ${command}; do sleep 0.5; done'`;

const COMPOSE = `services:
  web:
    image: busybox
    command: httpd -f -h /etc
    init: true
    ports: ["8081:80"]
    healthcheck: { test: "wget -qO- localhost/hostname", interval: 1s }
  client:
    build: tools
    command: sleep 600
    init: true
    volumes: ["data:/data"]
    depends_on: { web: { condition: service_healthy } }
volumes: { data: {} }
`;

const TOOLS = `FROM debian:trixie-slim AS make
ARG N
WORKDIR /out
RUN cp -r /usr/share/common-licenses /etc /usr/lib/apt . && tar czf all.tgz etc apt && echo "$N" > n
FROM busybox
COPY --from=make /out /out
COPY . /source
RUN sha256sum /out/all.tgz | sort > /sum
CMD ["cat", "/sum"]
`;

export const SYSTEM: Workload = {
    name: "system",
    images: [],
    packs: ["core"],
    files: { "compose.yaml": COMPOSE, "tools/Dockerfile": TOOLS },
    commands: [
        times(3, "ls -l --color=auto /etc | grep -c a && docker ps -a && docker images"),
        times(6, 'docker run --rm busybox echo "$n"'),
        times(
            2,
            "docker run --rm -t debian:trixie-slim bash -c 'ls -R /usr | sort | uniq | wc' && docker run hello-world",
        ),
        "docker container prune -f && docker rmi hello-world && docker pull hello-world",
        times(3, 'docker build --build-arg "N=$n" -t tools tools && docker run --rm tools'),
        "docker history tools && docker save tools | wc -c && DOCKER_BUILDKIT=0 docker build -t classic tools",
        times(
            2,
            "docker compose up -d --wait && docker compose ps && docker compose logs && docker compose stop client",
        ),
        times(4, "curl -sf localhost:8081/hostname && docker compose exec web ls / && docker inspect work-web-1 | wc"),
        "docker compose down -v && docker network ls && docker volume ls",
        "docker swarm init --advertise-addr 127.0.0.1 && docker service create --name naps --replicas 2 --init busybox sleep 600",
        "docker service ps naps && docker node ls && docker service rm naps && docker swarm leave --force",
    ],
};

const PYTHON_SERVICE = `import asyncio, dataclasses, decimal, json, logging, re, sqlite3, threading, wsgiref.simple_server
import jinja2, redis, requests, sqlalchemy

page = jinja2.Template("<ul>{% for row in rows %}<li>{{ row.name | e }}: {{ row.total }}{% endfor %}</ul>")

def application(environ, respond):
    rows = [{"name": f"item {n}", "total": n * 1.5} for n in range(20)]
    respond("200 OK", [("Content-Type", "text/html")])
    return [page.render(rows=json.loads(json.dumps(rows))).encode()]

server = wsgiref.simple_server.make_server("", 8000, application)
threading.Thread(target=server.serve_forever, daemon=True).start()
print(sum(len(re.findall("<li>", requests.get("http://localhost:8000/").text)) for _ in range(30)))
`;

const NODE_SERVICE = `const [Koa, ejs] = [require("koa"), require("ejs")];
require("pg"), require("redis");
const rows = Array.from({ length: 20 }, (_, n) => ({ name: "item " + n }));
const app = new Koa().use(context => (context.body = ejs.render("<%= JSON.stringify(rows) %>", { rows })));
const server = app.listen(8000, async () => {
    for (let n = 0; n < 40; n++) await (await fetch("http://localhost:8000/")).text();
    server.close();
});
`;

const STORE = `services:
  a: &node { image: "labstore:1", environment: { LABSTORE_PEERS: "a,b,c" } }
  b: *node
  c: *node
`;

const labctl = (words: string): string => `docker compose exec a labctl ${words}`;

const psql = (sql: string): string => `docker exec db psql -U postgres -c '${sql}'`;

export const WORKLOADS: readonly Workload[] = [
    SYSTEM,
    {
        name: "python",
        images: ["python"],
        packs: ["core"],
        files: {
            "service.py": PYTHON_SERVICE,
            Dockerfile: `FROM python:3.13-slim\nRUN pip install jinja2 redis requests sqlalchemy\nCOPY . .\nCMD ["python", "service.py"]\n`,
        },
        commands: ["docker build -t service .", times(2, "docker run --rm service")],
    },
    {
        name: "node",
        images: ["node"],
        packs: ["node", "npm"],
        files: {
            "service.js": NODE_SERVICE,
            Dockerfile: `FROM node:20-slim\nWORKDIR /app\nRUN npm install koa ejs pg redis\nCOPY . .\nCMD ["node", "service.js"]\n`,
        },
        commands: ["docker build -t service .", times(2, "docker run --rm service")],
    },
    {
        name: "labstore",
        images: ["labstore"],
        packs: ["labstore"],
        files: { "compose.yaml": STORE },
        commands: [
            "docker compose up -d",
            labctl("wait load --fill --keys 200"),
            times(3, ["put k$n v", "get k$n", "status", "wait check converged"].map(labctl).join(" && ")),
        ],
    },
    {
        name: "redis",
        images: ["redis"],
        packs: ["redis"],
        files: {},
        commands: [
            "docker run -d --name cache redis",
            awaitSuccess("docker exec cache redis-cli ping"),
            times(3, "docker exec cache redis-cli incr visits"),
            "docker exec cache redis-benchmark -q -n 500 -c 4 -t set,get,incr,lpush,lpop,hset",
        ],
    },
    {
        name: "postgres",
        images: ["postgres"],
        packs: ["postgres"],
        files: {},
        commands: [
            "docker run -d --name db -e POSTGRES_PASSWORD=secret postgres:17",
            awaitSuccess("docker exec db pg_isready -h 127.0.0.1"),
            psql("create table t as select n, md5(n::text) as hash from generate_series(1, 5000) n"),
            times(3, psql("create index on t (hash); select left(hash, 1), count(*) from t group by 1 order by 2")),
        ],
    },
];
