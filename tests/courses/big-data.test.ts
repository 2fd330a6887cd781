/** A seminar on big data services: runtimes as images, a registry, clusters by Compose. */
// @packs apt registry
import { notHere } from "./course-document";
import { typeDocument } from "./type-document";

const cluster = `services:
  sparkmaster:
    image: rmuresano/bdaassparkmaster:0_0_4
    hostname: sparkmaster
    container_name: sparkmaster
    ports: ["8080:8080", "7077:7077"]
    volumes: ["hdfs-name-node:/hdfs"]
  sparkworker:
    image: rmuresano/bdaassparkworker:0_0_4
    depends_on: [sparkmaster]
    links: [sparkmaster]
    ports: ["8081-8090:8081"]
  jupyter:
    image: rmuresano/bdaasjupyter:0_0_4
    container_name: jupyter
    ports: ["8900:8900"]
    volumes: ["jupyter-vol:/data"]
volumes:
  hdfs-name-node:
  jupyter-vol:
`;

const ring = `services:
  cassandra-seed:
    image: rmuresano/bdaascassandra:0_0_4
    volumes: ["seed:/data"]
    networks:
      ring:
        ipv4_address: 172.28.1.2
networks:
  ring:
    ipam:
      config: [{ subnet: 172.28.0.0/16 }]
volumes:
  seed:
`;

typeDocument({
    subject: "a seminar on big data services: runtimes as images, a registry, clusters by Compose",
    files: {
        "hello/Dockerfile": `FROM python
COPY . /app
WORKDIR /app
RUN pip install -r requirements.txt
ENTRYPOINT ["python"]
CMD ["app.py"]
`,
        "hello/requirements.txt": "flask\nflask_restful\n",
        "hello/app.py": `from flask import Flask
from flask_restful import Api, Resource

app = Flask(__name__)


class Greeting(Resource):
    def get(self):
        return {"hello": "everybody"}


Api(app).add_resource(Greeting, "/")
app.run(debug=True, host="0.0.0.0")
`,
        "version.Dockerfile":
            "ARG VERSION=latest\nFROM busybox:$VERSION\nARG VERSION\nRUN echo $VERSION > image_version\n",
        "user.Dockerfile": `FROM ubuntu
ENV VAR VALUE
ENV VAR=VALUE VAR2=VALUE
RUN mkdir /src
RUN useradd -c 'Node.js user' -m -d /home/node -s /bin/bash node
RUN chown -R node.node /src
USER node
ENV HOME /home/node
EXPOSE 8080
EXPOSE 8088/UDP
ENTRYPOINT id -un
`,
        "java.Dockerfile": `FROM ubuntu:latest
WORKDIR /home/legacy
RUN apt-get -y update
RUN apt-get install -y bzip2
RUN apt-get install -y build-essential
RUN apt-get install -y libssl1.0.0
`,
        "tools.Dockerfile": `FROM ubuntu:latest AS builder
WORKDIR /home/legacy
RUN apt-get -y update && \\
    apt-get install -y openssh-server sshpass whois net-tools bc nano && \\
    rm -rf /var/lib/apt/lists/*
RUN mkdir -p jre/bin && cp /usr/bin/bc jre/bin
FROM ubuntu:latest
WORKDIR /home/legacy
COPY --from=builder /home/legacy/jre jre
ENV PATH="$PATH:/home/legacy/jre/bin"
`,
        "jupyter.Dockerfile": "FROM jupyter/datascience-notebook:latest\nRUN conda update conda\n",
        "miniconda.Dockerfile": "FROM rmuresano/bdaasjava:0_0_4\nCOPY miniconda.sh .\n",
        "cluster/docker-compose.yml": cluster,
        "cassandra/docker-compose.yml": ring,
    },
    lines: [
        { type: "docker images", says: /^REPOSITORY +TAG/ },
        { type: "docker run --rm -ti debian", keys: "cat /etc/os-release\nexit\n", says: /VERSION_CODENAME=trixie/ },
        { type: "docker history debian", says: /^IMAGE +CREATED/ },
        { type: "docker search elasticsearch", says: /^NAME +DESCRIPTION/ },
        { type: "docker build -t my_docker_flask:latest hello" },
        { type: "docker run --name ronal -d -p 5000:5000 my_docker_flask:latest" },
        { type: "docker ps", says: /"python app\.py".*0\.0\.0\.0:5000->5000\/tcp/ },
        { type: "docker port ronal", says: /^5000\/tcp -> 0\.0\.0\.0:5000$/m },
        {
            type: "curl http://localhost:5000/",
            once: "curl -fs http://localhost:5000/",
            says: /"hello": ?"everybody"/,
        },
        { type: "docker inspect ronal", says: /"Image": "my_docker_flask:latest"/ },
        { type: "docker network inspect bridge", says: /"Name": "ronal"/ },
        { type: "docker exec ronal ls", says: /^app\.py$/m },
        { type: "docker rm -f ronal" },
        { type: "docker build -f version.Dockerfile -t version ." },
        { type: "docker run --rm version cat image_version", says: /^latest$/ },
        { type: "docker build -f user.Dockerfile -t user ." },
        { type: "docker run --rm user", says: /^node$/ },
        {
            type: "docker build -f java.Dockerfile -t rmuresano/bdaasjava:0_0_2 .",
            refused: "here",
            says: /libssl1\.0\.0 is not in debian\.lab, the part of Debian that this sandbox has/,
        },
        { type: "docker build -f tools.Dockerfile -t tools ." },
        { type: "docker history tools", says: /COPY \/home\/legacy\/jre jre/ },
        { type: "docker push rmuresano/bdaasjava:0_0_4", refused: "anywhere", says: /does not exist locally/ },
        {
            type: "wget https://github.com/wagoodman/dive/releases/download/v0.7.2/dive_0.7.2_linux_amd64.deb",
            refused: "here",
            says: /404 github\.com is not in this sandbox, which has no internet/,
        },
        {
            type: "sudo apt install ./dive_0.7.2_linux_amd64.deb",
            refused: "anywhere", // without the file
            says: /Unsupported file/,
        },
        { type: "brew tap wagoodman/dive", refused: "here", says: /packages come by apt-get/ },
        { type: "brew install dive", refused: "here", says: /packages come by apt-get/ },
        { type: "dive tools", refused: "here", says: /docker history shows the layers/ },
        {
            type: "curl https://docs.conda.io/en/latest/miniconda.html",
            refused: "here",
            ends: 0, // curl is content with a page that says so
            says: /docs\.conda\.io is not available: this machine is not connected/,
        },
        { type: "docker build -f miniconda.Dockerfile .", refused: "here", says: notHere("rmuresano/bdaasjava:0_0_4") },
        {
            type: "docker build -f jupyter.Dockerfile .",
            refused: "here",
            says: notHere("jupyter/datascience-notebook"),
        },
        { type: "docker run -d -p 5000:5000 --restart=always --name registry registry:2" },
        { type: "docker pull ubuntu:16.04" },
        { type: "docker tag ubuntu:16.04 localhost:5000/my-ubuntu" },
        {
            type: "docker push localhost:5000/my-ubuntu",
            once: "curl -fs http://localhost:5000/v2/",
            says: /latest: digest: sha256:/,
        },
        {
            type: "git clone git@github.com:mureron/bdaasmicroservices.git bdaas",
            refused: "here",
            says: /cannot run ssh/,
        },
        {
            type: "docker-compose up jupyter",
            in: "cluster",
            refused: "here",
            says: notHere("rmuresano/bdaasjupyter:0_0_4"),
        },
        { type: "docker-compose up -d", in: "cluster", refused: "here", says: /is not in this sandbox/ },
        { type: "docker-compose ps", in: "cluster", says: /^NAME +IMAGE/ },
        {
            type: "docker-compose up --scale sparkworker=2",
            in: "cluster",
            refused: "here",
            says: /is not in this sandbox/,
        },
        {
            type: "Docker-compose up --scale sparkworker=2",
            in: "cluster",
            refused: "here",
            says: /Commands are written in small letters: docker-compose$/,
        },
        {
            type: "docker-compose up -d",
            in: "cassandra",
            refused: "here",
            says: notHere("rmuresano/bdaascassandra:0_0_4"),
        },
        {
            type: "docker volume create jupyterspark_jupyter-vol && docker volume ls",
            says: /jupyterspark_jupyter-vol$/,
        },
        {
            type: "docker volume inspect jupyterspark_jupyter-vol",
            says: /"Mountpoint": "\/var\/lib\/docker\/volumes\/jupyterspark_jupyter-vol\/_data"/,
        },
        { type: "docker rmi -f localhost:5000/my-ubuntu tools" },
    ],
});
