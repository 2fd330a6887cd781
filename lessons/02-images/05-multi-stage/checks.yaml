one-each:
  goal: build tide:1, and see how large it is
  points: 1
  expect:
    - image: { ref: "tide:1", history: tides.py }
  observe:
    size:
      prints: "tide 1 ... 128MB"
  wrong:
    - name: a second name for the base image instead of a build
      run: ["docker tag python:3.13-slim tide:1"]
      code: image.wrong-history
      undo: ["docker rmi tide:1"]
  hints:
    - "The Dockerfile needs no changes for this step."
    - "Give `docker build` the name and tag with `-t`, and a dot for the current folder."
    - |
      ```bash run
      docker build -t tide:1 .
      ```

one-run:
  goal: combine the commands into one RUN, and measure what that saves
  points: 2
  needs: [one-each]
  questions:
    saves:
      ask: "How much smaller will the image be with a single RUN?"
      choices:
        none: "No smaller, since it runs the same commands"
        few: "A few per cent"
        half: "About half"
        most: "More than 90 per cent"
      formerly:
        none: ["Not at all: it does the same"]
        most: ["Nearly everything is gone"]
      review: false
  expect:
    - file: { path: Dockerfile, instruction: { name: RUN, count: 1 } }
    - image: { ref: "tide:2" }
    - script:
        name: the page in tide:2, and the unpacked log in none of its layers
        reads: true
        run: |
          set -- $(docker image inspect -f '{{.GraphDriver.Data.UpperDir}}:{{.GraphDriver.Data.LowerDir}}' tide:2 2>/dev/null | tr : ' ')
          holds() { file=$1; shift; for layer; do test -s "$layer/site/$file" && return; done; return 1; }
          holds index.html "$@" || { echo "There's no tide:2 that contains /site/index.html. Save the listing from the text, and build tide:2 from it."; exit 1; }
          ! holds gauge.log "$@" || { echo "A layer of tide:2 still contains gauge.log. Delete it in the same RUN that unpacks it, and build tide:2 again."; exit 1; }
    - answer:
        question: saves
        accept: few
        explain: "Compare the two sizes in `docker images tide`. What fraction of tide:1 is the difference?"
  why:
    image.other-tag: "Save the listing from the text, and build the second image from it: `docker build -t tide:2 .`"
  observe:
    history:
      prints: ["gunzip gauge.log.gz ... MB", "apt-get update", "rm gauge.log ... 0B"]
    one-run:
      prints: ["tide 1 ... 128MB", "tide 2 ... 124MB"]
      proves: { saves: few }
  wrong:
    - name: a second name for the first image instead of a build
      run: ["#: save one-run.Dockerfile as Dockerfile", "docker tag tide:1 tide:2", "#: answer saves = few"]
      code: script.failed
      undo: ["docker rmi tide:2"]
  hints:
    - "Only the files that the new `RUN` both creates and deletes will disappear. How large are they, compared with the base image?"
    - "Press Save above the listing, then build with the tag `tide:2`. `docker images tide` shows both sizes."
    - |
      ```bash run
      docker build -t tide:2 .
      ```

      For the question: a few per cent, from 128 to 124 MB. The base image is unchanged.

stages:
  goal: build tide:3 in two stages, and find out why it doesn't start
  points: 3
  needs: [one-run]
  questions:
    why:
      ask: "Why doesn't the container start?"
      choices:
        page: "index.html wasn't copied"
        python: "Python exists only in the first stage"
        stage: "The first stage isn't running"
        port: "Port 8000 is taken"
      formerly:
        page: ["index.html was not copied"]
        python: ["Python stayed in the first stage"]
        stage: ["The first stage is not running"]
      review:
        ask: "The first stage of a Dockerfile uses Python to generate index.html. The last stage starts from busybox and copies that page, and its CMD serves it with Python on port 8000. Why doesn't the container start?"
        explain: "The final image has only the last stage: its base image, and what was copied into it."
  expect:
    - image: { ref: "tide:3", smaller: 10 }
    - script:
        name: the page in tide:3
        reads: true
        run: |
          set -- $(docker image inspect -f '{{.GraphDriver.Data.UpperDir}}:{{.GraphDriver.Data.LowerDir}}' tide:3 2>/dev/null | tr : ' ')
          holds() { file=$1; shift; for layer; do test -s "$layer/site/$file" && return; done; return 1; }
          holds index.html "$@" || { echo "There's no tide:3 that contains /site/index.html. Save the listing from the text, and build tide:3 from it."; exit 1; }
    - command: { ran: "docker run tide:3", code: any }
    - answer:
        question: why
        accept: python
        explain: "The error names a program that Docker couldn't find. Which image does the last stage start from, and what was copied into it?"
  why:
    image.other-tag: "Save the listing from the text, and build the third image from it: `docker build -t tide:3 .`"
    image.too-large: "tide:3 is over 10 MB. Its last stage should start from busybox:1.37. Save the listing from the text, and build tide:3 again."
    command.never-ran: "See whether the small image works: `docker run --rm tide:3`"
  observe:
    small:
      prints: "tide 3 ... ago 2...MB"
    no-python:
      prints: "python... not found"
      proves: { why: python }
  wrong:
    - name: a small image without the page
      run: ["docker tag busybox tide:3", "docker run --rm tide:3", "#: answer why = python"]
      code: script.failed
      undo: ["docker rmi tide:3"]
    - name: blames the file
      run: ["#: answer why = page"]
      code: answer.wrong
  hints:
    - "The final image contains only its own base image and what you copied into it."
    - "Save the listing, build it and run it. \"not found\" means that the program in `CMD` isn't in the image."
    - |
      ```bash run
      docker build -t tide:3 .
      docker run --rm tide:3
      ```

      For the question: the last stage starts from BusyBox, which doesn't include Python.

serve:
  goal: build a small tide:4 that serves the page by itself, and publish it on port 8000
  points: 3
  needs: [stages]
  expect:
    - image: { ref: "tide:4", smaller: 10 }
    - container: { image: "tide:4", state: running }
    - http: { port: 8000, path: /, contains: ["High water at the jetty", " m</li>"] }
    - script:
        name: a page that comes from tide:4 alone
        reads: true
        run: |
          id=$(docker ps --format '{{.ID}} {{.Ports}}' | awk '/:8000->/ { print $1; exit }')
          test -n "$id" || { echo "No running container publishes port 8000."; exit 1; }
          starts='{{json .Config.Entrypoint}}{{json .Config.Cmd}}'
          image=$(docker image inspect -f "{{.Id}} $starts" tide:4 2>/dev/null)
          container=$(docker inspect -f "{{.Image}} $starts {{len .Mounts}}" "$id")
          test "${container%% *}" = "${image%% *}" || { echo "The container on port 8000 is not from the current image tide:4. Remove it, and run a new one."; exit 1; }
          test "$container" = "$image 0" || { echo "The container on port 8000 gets a command or a mount from docker run, but the image has to work on its own. Put the command into the Dockerfile, build tide:4, and run it without them."; exit 1; }
  why:
    image.other-tag: "There is no image tide:4 yet. Make the last stage start httpd, and build it with that tag."
  observe:
    page:
      run: "curl -s http://localhost:8000/ | wc -c"
      prints: "59"
  wrong:
    - name: the server on the command line instead of in the image
      run: ["docker tag tide:3 tide:4", "docker run -d --name typed -p 8000:8000 tide:4 httpd -f -p 8000"]
      code: script.failed
      undo: ["docker rm -f typed", "docker rmi tide:4"]
  accepts:
    - name: httpd as the entrypoint, on its usual port
      run:
        - "sed -i '$d' Dockerfile && echo 'ENTRYPOINT [\"/bin/httpd\", \"-f\", \"-h\", \"/site\"]' >> Dockerfile"
        - "docker build -t tide:4 . && docker run --detach --name jetty --publish 8000:80 tide:4"
  hints:
    - "The last stage's `CMD` has to name a program that BusyBox includes."
    - "List `httpd` and its options in `CMD`, each in its own quotes. Build `tide:4`, and run it with `-d` and `-p`."
    - |
      Change the last line, and save:

      ```dockerfile copy
      CMD ["httpd", "-f", "-p", "8000"]
      ```

      Then:

      ```bash run
      docker build -t tide:4 .
      docker run -d -p 8000:8000 tide:4
      ```

compare:
  goal: remove the container, so that port 8000 is free
  points: 1
  needs: [serve]
  expect:
    - container: { image: "tide:4", count: 0 }
  observe:
    all:
      prints: ["tide 1 ... 128MB", "tide 2 ... 124MB", "tide 3 ... ago 2...MB", "tide 4 ... ago 2...MB"]
    running:
      prints: "tide:4 ... :8000->"
  wrong:
    - name: only stops it
      run: ["docker stop -t 1 $(docker ps -q --filter ancestor=tide:4)"]
      code: container.still-there
  hints:
    - "A published port is in use for as long as its container runs."
    - "The last column of `docker ps` has the container's name. `docker rm -f` removes a container even if it's running."
    - |
      This finds the container by its image, and removes it:

      ```bash run
      docker rm -f $(docker ps -aq --filter ancestor=tide:4)
      ```
