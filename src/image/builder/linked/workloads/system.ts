/** The kernel, the shell and Docker, which every other module builds on. */
import { SYSTEM_MODULE } from "../../../../machine/image/shipped-module";
import { times, type Workload } from "./workload";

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
    name: SYSTEM_MODULE,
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
