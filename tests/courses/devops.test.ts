/** A lecture on DevOps: an image of a web application, and every command of Compose. */
// @packs alpine-like apt redis
import { typeDocument } from "./type-document";

typeDocument({
    subject: "a lecture on DevOps: an image of a web application, every command of Compose",
    files: {
        "web/Dockerfile": `FROM python:3.8-slim-buster
LABEL maintainer="somebody@example.com"
WORKDIR /app
COPY requirements.txt requirements.txt
RUN pip3 install -r requirements.txt
COPY . .
CMD ["python3", "-m", "flask", "run", "--host=0.0.0.0"]
`,
        "web/requirements.txt": "flask\nredis\n",
        "web/app.py": `from flask import Flask
from redis import Redis

app = Flask(__name__)


@app.route("/")
def count():
    return f"visit {Redis('redis').incr('visits')}"


@app.route("/alone")
def alone():
    return "no store needed"


if __name__ == "__main__":
    app.run(host="0.0.0.0", port=5000)
`,
        "web/docker-compose.yml": `version: "3.8"
services:
  web-fe:
    build: .
    command: python app.py
    ports:
      - target: 5000
        published: 5000
    networks:
      - counter-net
    volumes:
      - type: volume
        source: counter-vol
        target: /code
  redis:
    image: "redis:alpine"
    networks:
      counter-net:
networks:
  counter-net:
volumes:
  counter-vol:
`,
    },
    lines: [
        { type: "docker image build -t web:latest web", says: /naming to docker\.io\/library\/web:latest/ },
        { type: "docker build -t web:latest web", says: /CACHED/ },
        { type: "docker run -d --name alone -p 5000:5000 web:latest" },
        {
            type: "curl http://localhost:5000/alone",
            once: "curl -fs http://localhost:5000/alone",
            says: /no store needed$/,
        },
        { type: "docker rm -f alone" },
        { type: "docker compose --help", says: /^Commands:\n(.*\n)* +up +Create and start containers/m },
        ...[
            { type: "docker compose version", says: /^Docker Compose version/ },
            // Compose 2.36 dropped this name of `config`
            {
                type: "docker compose convert",
                refused: "anywhere" as const,
                says: /unknown docker command: "compose convert"/,
            },
            { type: "docker compose config", says: /published: "5000"/ },
            { type: "docker compose build" },
            { type: "docker compose pull" },
            { type: "docker compose create" },
            { type: "docker compose start" },
            {
                type: "curl http://localhost:5000/",
                once: "curl -fs http://localhost:5000/alone",
                says: /visit 1$/,
            },
            { type: "docker compose up -d" },
            { type: "docker compose ls", says: /^web +running\(2\)/m },
            { type: "docker compose ps", says: /0\.0\.0\.0:5000->5000\/tcp/ },
            { type: "docker compose port web-fe 5000", says: /^0\.0\.0\.0:5000$/m },
            { type: "docker compose images", says: /redis +alpine/ },
            { type: "docker compose top", says: /python app\.py/ },
            { type: "docker compose logs", says: /Running on all addresses/ },
            { type: "docker compose exec web-fe ls", keys: "", says: /app\.py/ },
            { type: "docker compose cp web-fe:/app/app.py copy.py && cmp copy.py app.py" },
            { type: "docker compose run --rm web-fe python --version", keys: "", says: /Python 3\.13/ },
            {
                type: "docker compose events",
                until: "docker compose restart redis -t 0 && grep -q 'container start' /tmp/heard",
                says: /container start/,
            },
            { type: "docker compose pause" },
            { type: "docker compose unpause" },
            { type: "docker compose kill" },
            { type: "docker compose rm -f" },
            { type: "docker compose up", until: "curl -fs http://localhost:5000/" },
            { type: "docker compose stop" },
            { type: "docker compose push", says: /Skipped/ }, // no service names an image of its own
            { type: "docker compose down" },
        ].map(line => ({ ...line, in: "web" })),
        {
            type: "git clone https://github.com/nigelpoulton/counter-app",
            refused: "here",
            says: /github\.com is not available: this machine is not connected to the internet/,
        },
        { type: "vi -es -c wq tutorial_docker_compose.md && ls *.md", says: /tutorial_docker_compose/ },
        { type: "docker pull alpine:latest", says: /Downloaded newer image for alpine:latest/ },
    ],
});
