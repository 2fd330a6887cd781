/** The images that lessons use, apart from those that the system's workload runs. */
import { awaitSuccess, times, type Workload } from "./workload";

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

const NGINX = `server { listen 80; gzip on; location / { proxy_pass http://127.0.0.1:81; } }
server { listen 81; root /usr/share/nginx/html; }
`;

const MEMBERS = ["a", "b", "c"];

const ETCD = `services:
${MEMBERS.map(
    name => `  ${name}:
    image: etcd:3.5
    command: >-
      --name ${name} --heartbeat-interval 500 --election-timeout 5000
      --initial-cluster ${MEMBERS.map(one => `${one}=http://${one}:2380`).join()}
      --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://${name}:2380
`,
).join("")}`;

const etcdctl = (words: string): string => `docker compose exec -T a etcdctl ${words}`;

const PROMETHEUS = `global: { scrape_interval: 1s }
scrape_configs: [{ job_name: itself, static_configs: [{ targets: ["localhost:9090"] }] }]
`;

export const IMAGE_WORKLOADS: readonly Workload[] = [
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
    {
        name: "nginx",
        images: ["nginx"],
        packs: ["nginx"],
        files: { "default.conf": NGINX },
        commands: [
            times(3, "docker run --rm nginx nginx -t"),
            "docker run -d -p 8082:80 -v $PWD/default.conf:/etc/nginx/conf.d/default.conf nginx",
            awaitSuccess("curl -sf localhost:8082"),
            "curl -sf --compressed -H 'Connection: close' 'localhost:8082/?[1-400]' | wc",
        ],
    },
    {
        name: "etcd",
        images: ["etcd"],
        packs: ["etcd"],
        files: { "compose.yaml": ETCD },
        commands: [
            "docker compose up -d",
            awaitSuccess(etcdctl("endpoint health")),
            times(4, ["put k$n v", "get --prefix k", "endpoint status -w table"].map(etcdctl).join(" && ")),
        ],
    },
    {
        name: "registry",
        images: ["registry"],
        packs: ["registry"],
        files: {},
        commands: [
            "docker run -d -p 5001:5000 registry:2",
            awaitSuccess("curl -sf localhost:5001/v2/"),
            times(
                3,
                "i=localhost:5001/box$n && docker tag busybox $i && docker push $i && docker rmi $i && docker pull $i",
            ),
        ],
    },
    {
        name: "memcached",
        images: ["memcached"],
        packs: ["memcached"],
        files: {},
        commands: [
            "docker run -d -p 11211:11211 memcached:1.6",
            awaitSuccess("echo quit | curl -s telnet://localhost:11211 && sleep 2"),
            "(seq 2000 | sed 's/.*/set k& 0 0 1\\r\\nv\\r\\nget k&\\r/'; echo quit) | curl -s telnet://localhost:11211 | wc",
        ],
    },
    {
        name: "nats",
        images: ["nats"],
        packs: ["nats", "labstore"],
        files: {},
        commands: [
            "docker run -d --name nats nats:2.10 --jetstream",
            "docker run -d --name client --network container:nats -e NATS_URL=localhost --init --entrypoint sleep labstore:1 600",
            "docker exec client labctl wait nats stream add EVENTS --subjects 'events.>'",
            "docker exec client labctl nats pub events.one --count 500 --name event | wc",
        ],
    },
    {
        name: "prometheus",
        images: ["prom/prometheus"],
        packs: ["prometheus"],
        files: { "prometheus.yml": PROMETHEUS },
        commands: [
            "docker run -d -p 9090:9090 -v $PWD/prometheus.yml:/etc/prometheus/prometheus.yml prom/prometheus",
            awaitSuccess("curl -sf localhost:9090/api/v1/query -d query=up | grep itself"),
            times(20, "curl -sf localhost:9090/api/v1/query -d 'query=sum(rate(go_gc_duration_seconds_sum[1m]))'"),
        ],
    },
    {
        name: "micromamba",
        images: ["mambaorg/micromamba"],
        packs: ["conda"],
        files: {
            Dockerfile:
                "FROM mambaorg/micromamba:2\nRUN micromamba create -y -n tools --no-pyc -c conda-forge python\n",
        },
        commands: [
            "docker build -t tools .",
            times(
                2,
                "docker run --rm tools micromamba run -n tools python -c 'import argparse, csv, json, statistics'",
            ),
        ],
    },
];
