app:
  goal: write app.py, and list Flask in requirements.txt
  points: 1
  expect:
    # This machine has no Flask to run the app with yet. The step "run" tests its behaviour.
    - file: { path: app.py, contains: ["Flask(", "Docker and Flask are working!"] }
    - script:
        name: an app that listens on every address
        reads: true
        run: |
          cut -d '#' -f 1 app.py | grep -qF 0.0.0.0 || { echo 'Pass `host="0.0.0.0"` to app.run. Without it, Flask listens on 127.0.0.1, which only the container itself can reach.'; exit 1; }
    - script:
        name: Flask and its exact version in requirements.txt
        reads: true
        run: |
          cut -d '#' -f 1 requirements.txt | tr -d ' \t\r' | grep -qixF flask==3.1.3 || { echo 'requirements.txt needs the line `flask==3.1.3`, with two equals signs to pin that exact version.'; exit 1; }
  wrong:
    - name: listens only for itself
      run: ["#: save local.py as app.py", "#: save requirements.txt"]
      code: script.failed
    - name: any newer version will do
      run: ["#: save app.py", "echo 'flask>=3.1.3' > requirements.txt"]
      code: script.failed
  accepts:
    - name: other quotes, capitals and spaces
      run: ["#: save app.py", "sed -i \"s/\\\"/'/g\" app.py", "echo 'Flask == 3.1.3  # the web framework' > requirements.txt"]
  hints:
    - "This step needs two files. One is the app itself; the other tells pip which packages to install."
    - "`app.py` must return the sentence exactly as shown, including the capitals and the exclamation mark, and `app.run` needs both `host` and `port`. `requirements.txt` is a single line: the name, two equals signs and the version."
    - "Press Save above each of the two listings. They're the complete `app.py` and `requirements.txt`."

dockerfile:
  goal: write a Dockerfile that installs the dependencies before it copies the code
  points: 2
  needs: [app]
  questions:
    cache:
      ask: "You fix a typo in app.py and build again. Which instructions does Docker repeat?"
      choices:
        all: "All of them"
        pip: "RUN pip install and what follows it"
        copy: "COPY . . and what follows it"
        pip-only: "Only RUN pip install"
      formerly:
        all: ["All of them, from FROM on"]
      review:
        ask: "A Dockerfile has `COPY requirements.txt .`, then `RUN pip install -r requirements.txt`, and then `COPY . .` for the code. You fix a typo in app.py and build again. Which instructions does Docker repeat?"
        explain: "Docker reuses cached results until it reaches an instruction whose input has changed. `COPY . .` is the first to read app.py."
  expect:
    # A build would take the next step's minute, and leave that step only the cache to show.
    - file:
        path: Dockerfile
        instruction:
          - { name: FROM, arguments: ["python:3.13-slim", "python:3.13-slim-trixie", "python:3.13-slim-bookworm"] }
          - { name: WORKDIR, arguments: /app }
          - { name: RUN, contains: [pip, " install", "-r requirements.txt"], wanted: RUN pip install -r requirements.txt }
          - name: COPY
            arguments: [". /app", "* /app", "*.py /app", "app.py /app", "app.py /app/app.py", "app.py requirements.txt /app"]
            after: RUN requirements.txt
            wanted: COPY . .
          - name: COPY
            arguments: ["requirements.txt /app", "requirements.txt /app/requirements.txt", "requirements*.txt /app"]
            after: WORKDIR
            before: RUN requirements.txt
            wanted: COPY requirements.txt .
          - { name: COPY, count: 2 }
          # The last of each is the shell form, so that it gets the advice about brackets.
          - { name: ENTRYPOINT, arguments: ['["python"]', '["python", "-u"]', '["python3.13"]', python], form: exec }
          - { name: CMD, arguments: ['["app.py"]', '["/app/app.py"]', '["-u", "app.py"]', app.py], form: exec }
        lacks: /usr/bin/python
    - answer:
        question: cache
        accept: "COPY . . and what follows it"
        explain: "Docker works down the Dockerfile, reusing cached results until it reaches an instruction whose input has changed. Which instruction is the first to read app.py?"
  why:
    file.wrong-order: "Change the order: after WORKDIR, copy requirements.txt first, then RUN pip install, then copy the rest of the code. That way, editing app.py won't reinstall Flask."
    file.holds-text: "This image has no /usr/bin/python. Write just `python`, and Docker finds it in /usr/local/bin."
  wrong:
    - name: copies everything before it installs
      run: ["#: save slow.Dockerfile as Dockerfile", "#: answer cache = COPY . . and what follows it"]
      code: file.wrong-order
    - name: copies the code before and after it installs
      run: ["#: save Dockerfile", "sed -i '/^WORKDIR/a COPY . .' Dockerfile", "#: answer cache = COPY . . and what follows it"]
      code: file.wrong-count
  accepts:
    - name: pip3, python3, and only the file that the app needs
      run: ["#: save other.Dockerfile as Dockerfile", "#: answer cache = COPY . . and what follows it"]
  hints:
    - "You need seven lines. In order, they start with `FROM`, `WORKDIR`, `COPY`, `RUN`, `COPY`, `ENTRYPOINT` and `CMD`."
    - "`COPY` appears twice: `COPY requirements.txt .` before `RUN pip install`, and `COPY . .` after it. `ENTRYPOINT` and `CMD` are lists, with square brackets and double quotes."
    - |
      ```dockerfile copy
      FROM python:3.13-slim
      WORKDIR /app
      COPY requirements.txt .
      RUN pip install -r requirements.txt
      COPY . .
      ENTRYPOINT ["python"]
      CMD ["app.py"]
      ```

      For the question: `COPY . .` is the first instruction to read `app.py`, so Docker repeats it and everything after it.

build:
  goal: build an image called docker-flask:1.0
  points: 2
  needs: [dockerfile]
  expect:
    - image: { ref: docker-flask:1.0, workdir: /app, history: [requirements.txt, app.py] }
  observe:
    cached:
      run: docker build -t docker-flask:1.0 .
      prints: ["CACHED [2/5] WORKDIR", "CACHED [3/5] COPY", "CACHED [4/5] RUN", "CACHED [5/5] COPY"]
    changed-code:
      lacks: "CACHED [5/5]"
  wrong:
    - name: forgot the dot
      run: ["docker build -t docker-flask:1.0"]
      code: image.build-failed
    - name: a second name for the base image instead of a build
      run: ["docker tag python:3.13-slim docker-flask:1.0"]
      code: image.wrong-workdir
      undo: ["docker rmi docker-flask:1.0"]
  accepts:
    - name: the long names
      run: ["docker image build --tag docker-flask:1.0 ./"]
  hints:
    - "`docker build` needs two things from you: a name for the image, and the folder that contains your files."
    - "`-t` sets the name and, after a colon, the tag. The folder comes last. You're already in it, so a dot will do."
    - |
      Don't forget the dot at the end:

      ```bash run
      docker build -t docker-flask:1.0 .
      ```

run:
  goal: run the app so that it responds on port 5000
  points: 2
  needs: [build]
  expect:
    - container: { image: docker-flask:1.0, state: running, publishes: { 5000: 5000 } }
    - http: { port: 5000, path: /, status: 200, contains: "Docker and Flask are working!", wait: 120 }
  why:
    http.only-inside: "The container is running, but its app listens on 127.0.0.1, which only the container itself can reach. Set `host=\"0.0.0.0\"` in app.py, rebuild the image, and replace the container with a new one."
  wrong:
    - name: exposes the port instead of publishing it
      run: ["docker run -d --name closed --expose 5000 docker-flask:1.0"]
      code: container.not-published
      undo: ["docker rm -f closed"]
  hints:
    - "`docker run` creates a container from an image and starts it. You need two options: one runs it in the background, the other publishes a port."
    - "Put `-d` and `-p 5000:5000` before the image's name. Then check with `docker ps`, and give Flask half a minute to start."
    - |
      ```bash run
      docker run -d -p 5000:5000 docker-flask:1.0
      docker ps
      ```

move:
  goal: replace the container with one that's published on host port 8000
  points: 2
  needs: [run]
  questions:
    inside-port:
      ask: "The page is now on host port 8000. Which port is Flask listening on inside the container?"
      review:
        ask: "A Flask container is started with `-p 8000:5000`, and its page loads. Which port is Flask listening on inside the container?"
        explain: "In `-p`, the host port comes first and the container port second."
  expect:
    - container: { image: docker-flask:1.0, state: running, publishes: { 8000: 5000 } }
    - container: { image: docker-flask:1.0, count: 1 }
    - container: { image: docker-flask:1.0, publishes: { 5000: 5000 }, count: 0 }
    - http: { port: 8000, path: /, status: 200, contains: "Docker and Flask are working!", wait: 120 }
    - answer:
        question: inside-port
        accept: "5000"
        number: 5000
        explain: "Look at app.py, or at the output of docker logs. Has anything in the image changed since the last step?"
  why:
    container.too-many: "The first container is still there, running or stopped. Remove it with `docker rm -f` and its name, which `docker ps -a` shows. You should end up with just one container."
    container.wrong-inside-port: "Host port 8000 forwards to a container port that nothing is listening on. Use `-p 8000:5000`: the host port comes first, and Flask still listens on 5000."
    container.port-taken: "The container couldn't start because host port 8000 is already in use. `docker ps` shows which container has it; remove that one first."
    container.still-there: "A container is still using host port 5000. Remove it with `docker rm -f` and its name, which `docker ps` shows."
  observe:
    inside:
      run: docker logs $(docker ps -q)
      prints: "Running on http://127.0.0.1:5000"
      proves: { inside-port: "5000" }
    gone:
      run: curl -sS http://localhost:5000/ || true
      prints: "Failed to connect"
  wrong:
    - name: leaves the first container running
      run: ["docker run -d --name extra -p 8000:5000 docker-flask:1.0", "#: answer inside-port = 5000"]
      code: container.too-many
      undo: ["docker rm -f extra"]
  accepts:
    - name: the new container first, and the old one by its port
      run:
        - "docker run --detach --name room --publish 127.0.0.1:8000:5000 docker-flask:1.0"
        - "docker ps | awk '/:5000->/ { print $1 }' | xargs docker rm -f"
        - "#: answer inside-port = 5000"
  hints:
    - "You can't change the ports of an existing container. Remove it, and run a new one from the same image."
    - "`docker ps` shows the container's name and ID, and `docker rm -f` removes it even if it's running. Only the first number after `-p` changes, because the app itself hasn't."
    - |
      Remove the old container with the `docker rm` command in this step, if you haven't yet. Then:

      ```bash run
      docker run -d -p 8000:5000 docker-flask:1.0
      ```

      For the question: it's still 5000, as set in `app.py`.

twice:
  goal: run two containers from one image, on host ports 7000 and 8000
  points: 2
  needs: [move]
  expect:
    - container: { image: docker-flask:1.0, state: running, publishes: { 7000: 5000 } }
    - container: { image: docker-flask:1.0, state: running, publishes: { 8000: 5000 } }
    - container: { image: docker-flask:1.0, state: running, count: 2 }
    - http: { port: 7000, path: /, status: 200, contains: "Docker and Flask are working!", wait: 120 }
    - http: { port: 8000, path: /, status: 200, contains: "Docker and Flask are working!", wait: 120 }
  why:
    container.port-taken: "The new container couldn't start because its host port is already in use. Remove the new container (`docker ps -a` shows its name), and try again with a free port."
    container.too-many: "More than two containers from this image are running. List them with `docker ps`, and remove the extra ones with `docker rm -f`."
  observe:
    clash:
      prints: ":8000 failed: port is already allocated"
  wrong:
    - name: one container with both ports
      run: ["docker rm -f $(docker ps -q)", "docker run -d --name both -p 7000:5000 -p 8000:5000 docker-flask:1.0"]
      code: container.too-few
      undo: ["docker rm -f both", "docker run -d -p 8000:5000 docker-flask:1.0"]
  hints:
    - "Leave the container on port 8000 running. The command for the second one differs by a single number."
    - "Use the same `docker run` as before, with 7000 as the host port. Both apps can listen on container port 5000, because each container has its own IP address and ports."
    - |
      ```bash run
      docker run -d -p 7000:5000 docker-flask:1.0
      ```
