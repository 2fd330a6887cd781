/** The commands whose reads of the disk a page prefetches. */

/** The files of /tmp/flask in the guest. */
export const FLASK = {
    "requirements.txt": "flask\n",
    "app.py": `from flask import Flask\napp = Flask(__name__)\napp.route("/")(lambda: "hello")\napp.run(host="0.0.0.0")\n`,
    Dockerfile: `FROM python:3.13-slim\nWORKDIR /app\nCOPY requirements.txt .\nRUN pip install -r requirements.txt\nCOPY . .\nCMD ["python", "app.py"]\n`,
};

const awaitPort = (port: number): string => `timeout 300 bash -c 'until curl -sf localhost:${port}; do sleep 1; done'`;

/** What a student does first, in the order of the first lessons. */
export const FIRST_COMMANDS = [
    "ls --color=auto; docker ps; docker images",
    "docker run --rm busybox echo hi",
    "docker run --rm hello-world",
    "docker run --rm python:3.13-slim python -c 'import json, socket, http.server'",
    "docker build -t flask /tmp/flask",
    `docker run -d --name flask -p 5000:5000 flask && ${awaitPort(5000)} && docker logs flask && docker rm -f flask`,
    // the engine, BuildKit and their pulls
    "docker rmi hello-world && docker pull hello-world && docker rmi busybox && echo 'FROM busybox' | docker build -t warm -",
];
