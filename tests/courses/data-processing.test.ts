/** Slides on distributed data processing: a script in an image, the commands of every day, Compose. */
// @packs apt nginx redis
import { typeDocument } from "./type-document";

typeDocument({
    subject: "slides on distributed data processing: a script in an image, the commands of every day, Compose",
    files: {
        "app.py": 'print("the script runs")\n',
        Dockerfile: `FROM python:3.8-slim
WORKDIR /app
COPY . /app
RUN pip install --no-cache-dir -r requirements.txt
EXPOSE 80
ENV NAME World
CMD ["python", "app.py"]
`,
        "ubuntu.Dockerfile": `FROM ubuntu:20.04
RUN apt-get update && apt-get install -y python3
COPY . /app
WORKDIR /app
CMD ["python3", "app.py"]
EXPOSE 80
`,
        "docker-compose.yml": `version: '3'
services:
  web:
    image: myapp
    build: .
    ports:
      - "5000:5000"
  redis:
    image: redis
`,
    },
    lines: [
        { type: "sudo systemctl start docker" },
        { type: "docker --version", says: /^Docker version \d+/ },
        {
            type: "docker build -t my-python-app .",
            refused: "anywhere", // the slides have no such file
            says: /Could not open requirements file: .*'requirements\.txt'/,
        },
        { type: "touch requirements.txt" },
        { type: "docker build -t my-python-app .", says: /naming to docker\.io\/library\/my-python-app/ },
        { type: "docker run -d --name python-container my-python-app" },
        {
            type: "docker logs python-container",
            once: "[ $(docker inspect -f '{{.State.Status}}' python-container) = exited ]",
            says: /^the script runs$/,
        },
        { type: "docker stop python-container" },
        { type: "docker restart python-container" },
        { type: "docker stop python-container" },
        { type: "docker rm python-container" },
        { type: "docker build -f ubuntu.Dockerfile -t on-ubuntu ." },
        { type: "docker run --rm on-ubuntu", says: /^the script runs$/ },
        {
            type: "docker-compose up",
            until: "docker-compose logs redis | grep -q 'Ready to accept connections'",
            says: /the script runs/,
        },
        { type: "docker-compose up -d" },
        { type: "docker-compose logs", says: /Ready to accept connections/ },
        { type: "docker-compose scale redis=2" },
        { type: "docker-compose ps -q redis | wc -l", says: /^2$/m },
        { type: "docker-compose down" },
        { type: "docker pull nginx", says: /Status: Downloaded newer image for nginx:latest/ },
        { type: "docker run -d --name my-nginx -p 8080:80 nginx" },
        { type: "curl http://localhost:8080/", once: "curl -fs http://localhost:8080/", says: /Welcome to nginx/ },
        { type: "docker ps", says: /0\.0\.0\.0:8080->80\/tcp.*my-nginx/ },
        { type: "docker exec -it my-nginx bash", keys: "hostname -I\nexit\n", says: /172\.17\./ },
        { type: "docker logs my-nginx" },
        { type: "docker pull ubuntu", says: /Status: Downloaded newer image for ubuntu:latest/ },
        { type: "docker run -it -d --name mycontainer ubuntu" },
        { type: "docker exec -it mycontainer bash", keys: "echo in $HOSTNAME\nexit\n", says: /in [0-9a-f]{12}/ },
        { type: "docker stop -t 0 mycontainer" },
        { type: "docker kill my-nginx" },
        { type: "docker ps -a", says: [/Exited \(137\).*my-nginx/, /Exited \(\d+\).*mycontainer/] },
        { type: "docker rm my-nginx mycontainer" },
        { type: "docker tag my-python-app myusername/myapp" },
        { type: "docker push myusername/myapp", refused: "anywhere", says: /denied: requested access/ },
        { type: "docker login", keys: "myusername\nsecret\n", says: /Login Succeeded/ },
        { type: "docker push myusername/myapp", says: /latest: digest: sha256:/ },
        { type: "docker rmi myusername/myapp my-python-app" },
        { type: "docker pull myusername/myapp", says: /Downloaded newer image for myusername\/myapp/ },
        { type: "docker -version", refused: "anywhere", says: /unknown shorthand flag: 'e'/ },
        { type: "Docker rmi on-ubuntu", refused: "here", says: /Commands are written in small letters: docker$/ },
    ],
});
