one:
  goal: start the web server once, on port 8000
  points: 1
  expect:
    - compose: { services: { web: { replicas: 1, publishes: { 8000: 8000 } } } }
    - http: { port: 8000, path: /, contains: "This page comes from the container" }
  accepts:
    - name: the old spelling
      run: ["docker-compose up --detach"]
  observe:
    name-is-id:
      run: curl -s localhost:8000 | grep "<b>$(docker ps -q -f name=tickets-web)</b>"
      prints: This page comes from the container
  hints:
    - "One command starts what `compose.yaml` describes."
    - "`docker compose up`, with `-d` for the background. Then wait for the build."
    - |
      ```bash run
      docker compose up -d
      ```

three:
  goal: ask for three, and find out why that fails
  points: 2
  needs: [one]
  questions:
    taken:
      ask: "Why can the second and the third container not start?"
      choices:
        - "The machine has too little memory"
        - "Containers of one service need different images"
        - "They all want port 8000 of the machine"
        - "They all listen on port 8000 inside"
  expect:
    - command: { prints: "port is already allocated", wanted: "the error of `docker compose up -d --scale web=3`" }
    - answer:
        question: taken
        accept: "They all want port 8000 of the machine"
        explain: "The error message ends with \"port is already allocated\". There are two kinds of port in \"8000:8000\". The message is about the one that the containers share."
  wrong:
    - name: the port inside
      run:
        - "docker compose up -d --scale web=3"
        - "#: answer taken = They all listen on port 8000 inside"
      code: answer.wrong
      undo: ["docker compose up -d --scale web=1"]
  accepts:
    - name: the scale command
      run: ["docker compose scale web=3", "#: answer taken = They all want port 8000 of the machine"]
  observe:
    port-taken:
      prints: "8000 failed: port is already allocated"
      proves: { taken: "They all want port 8000 of the machine" }
  hints:
    - "Run the command from the text and read its last lines."
    - "In `\"8000:8000\"` the first number is a port of the machine. How many containers can have it at a time?"
    - |
      ```bash run
      docker compose up -d --scale web=3
      ```

      The answer is about port 8000 of the machine.

range:
  goal: run three web servers, on ports 8001 to 8003
  points: 2
  needs: [three]
  expect:
    - compose: { services: { web: { replicas: 3, publishes: { 8001: 8000, 8002: 8000, 8003: 8000 } } } }
    - http: { port: 8001, path: /, contains: "This page comes from the container" }
    - http: { port: 8002, path: /, contains: "This page comes from the container" }
    - http: { port: 8003, path: /, contains: "This page comes from the container" }
  wrong:
    - name: one container on all three ports
      run: ["#: save one-on-three.yaml as compose.yaml", "docker compose up -d"]
      code: compose.wrong-replicas
  observe:
    three-ports:
      first: ["#: save range.yaml as compose.yaml"]
      prints: ["8001->8000", "8002->8000", "8003->8000"]
  hints:
    - "Only the line below ports changes. Then start three again."
    - "The range goes before the colon, with a hyphen: `\"8001-8003:8000\"`. Save, and use `--scale web=3` again."
    - |
      Replace the line below `ports:`, and save:

      ```yaml copy
            - "8001-8003:8000"
      ```

      Then:

      ```bash run
      docker compose up -d --scale web=3
      ```

proxy:
  goal: put nginx in front, and see three containers respond on port 8000
  points: 3
  needs: [range]
  open: graph
  expect:
    - compose:
        services:
          web: { replicas: 3 }
          proxy: { image: "nginx:1.26", publishes: { 8000: 80 } }
    - http: { port: 8000, path: /, contains: "This page comes from the container" }
    - script:
        name: responses from three containers on port 8000
        reads: true
        run: |
          seen=$(curl -s "http://localhost:8000/?[1-6]" | grep -o 'container <b>[^<]*' | sort -u | wc -l)
          [ "$seen" -ge 3 ] ||
            { echo "The proxy sends visitors to $seen of 3 containers. nginx looks up the addresses of web only when it starts."; exit 1; }
  wrong:
    - name: scaled after nginx had started
      run:
        - "#: save proxy.yaml as compose.yaml"
        - "docker compose up -d"
        - "until curl -fs localhost:8000; do sleep 1; done"
        - "docker compose up -d --scale web=3"
      code: script.failed
      undo: ["docker rm -f tickets-proxy-1"]
  observe:
    names:
      prints: "container <b>"
      lacks: "curl:"
      within: 60
  hints:
    - "The file gets a second service, and web loses its ports. Then start three of web."
    - "Save the listing from the text, then `docker compose up -d --scale web=3`. If only one name appears, nginx started before the others: `docker compose restart proxy`."
    - |
      Press Save above the listing. Then:

      ```bash run
      docker compose up -d --scale web=3
      ```

lost:
  goal: lose one container, predict what visitors see, and go back to three
  points: 2
  needs: [proxy]
  questions:
    visitors:
      ask: "One of the three containers is gone. What do visitors see on port 8000?"
      choices:
        - "An error every third time"
        - "The page as before, from one of the other two"
        - "Nothing, until somebody starts it again"
        - "The page of nginx itself"
  expect:
    - event: { type: container, action: die, attributes: { com.docker.compose.service: web } }
    - compose: { services: { web: { replicas: 3 }, proxy: {} } }
    - answer:
        question: visitors
        accept: "The page as before, from one of the other two"
        explain: "Reload the page a few times while one container is missing. nginx tries the next address when one does not respond."
  why:
    event.never: &not-yet "No container of web has been lost yet. Remove one with `docker rm -f $(docker compose ps -q web | head -n 1)`, and look at the page."
    event.earlier: *not-yet
    event.other: *not-yet
  wrong:
    - name: the lost one not replaced
      run: ["docker rm -f $(docker compose ps -q web | head -n 1)", "#: answer visitors = The page as before, from one of the other two"]
      code: compose.wrong-replicas
      undo: ["docker compose up -d --scale web=3"]
  observe:
    no-errors:
      prints: "container <b>"
      lacks: "curl:"
      proves: { visitors: "The page as before, from one of the other two" }
    refilled:
      prints: ["Container tickets-web-... Running", "Container tickets-web-... Started"]
    back-to-one:
      prints: ["1 proxy", "1 web"]
  hints:
    - "First remove one container of web, then look at the page, then ask for three again."
    - "`docker rm -f` removes a running container; the text shows how to name one. `docker compose up -d --scale web=3` fills the gap."
    - |
      ```bash run
      docker rm -f $(docker compose ps -q web | head -n 1)
      docker compose up -d --scale web=3
      ```

      For the question: nginx asks the next one.

file:
  goal: run four web servers from the file alone, all of them behind the proxy
  points: 1
  needs: [lost]
  expect:
    - compose: { file: { services: { web: { scale: 4 } } } }
    - compose: { services: { web: { replicas: 4 }, proxy: { publishes: { 8000: 80 } } } }
    - http: { port: 8000, path: /, contains: "This page comes from the container" }
    - script:
        name: responses from four containers on port 8000
        reads: true
        run: |
          seen=$(curl -s "http://localhost:8000/?[1-8]" | grep -o 'container <b>[^<]*' | sort -u | wc -l)
          [ "$seen" -ge 4 ] ||
            { echo "The proxy sends visitors to $seen of 4 containers. nginx looks up the addresses of web only when it starts."; exit 1; }
  why:
    compose.missing-key: "The file does not say how many containers web has. Give the service the attribute `scale`."
    compose.wrong-value: "The file does not give web four containers."
    compose.wrong-replicas: "web does not have four running containers. Write the number into the file, then apply it."
  wrong:
    - name: nginx still has the old addresses
      run: ["#: save compose.yaml", "docker compose up -d"]
      code: script.failed
    - name: the number only on the command line
      run: ["#: save proxy.yaml as compose.yaml", "docker compose up -d --scale web=4", "docker compose restart proxy"]
      code: compose.missing-key
  accepts:
    - name: deploy.replicas in an override file, and a cold start
      run: ["#: save replicas.yaml as compose.override.yaml", "docker compose down && docker compose up -d --build"]
  hints:
    - "One more line in the service web says how many containers it has. Then the proxy has to learn about them."
    - "`scale` goes in the same column as `build`. Apply the file without `--scale`. nginx looks up the addresses of web again when it restarts."
    - |
      Add this line below `build: .`, and save:

      ```yaml copy
          scale: 4
      ```

      Then:

      ```bash run
      docker compose up -d
      docker compose restart proxy
      ```
