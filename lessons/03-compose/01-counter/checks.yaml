up:
  goal: start the project, and find out what the page is missing
  points: 1
  questions:
    missing:
      ask: "The page loads, but without a number. What is the web server missing?"
      choices:
        - "A published port for the database"
        - "A container that answers to the name redis"
        - "The line EXPOSE 6379 in the Dockerfile"
        - "A second web server"
  expect:
    - compose: { services: { web: { publishes: { 8000: 8000 } } } }
    - answer:
        question: missing
        accept: "A container that answers to the name redis"
        explain: "Read the sentence on the page: it names the host that does not respond. `docker compose ps` lists the containers that this project has."
  accepts:
    - name: the old spelling
      run: ["docker-compose up --detach", "#: answer missing = A container that answers to the name redis"]
  wrong:
    - name: the wrong reason
      run: ["docker compose up -d", "#: answer missing = A published port for the database"]
      code: answer.wrong
  observe:
    created:
      prints: ["Network stall_default Created", "Container stall-web-1 Started"]
    no-number:
      run: curl -s localhost:8000
      prints: ["Nobody is counting", "<code>redis</code>"]
      within: 30
    hyphen:
      run: docker-compose ps
      prints: stall-web-1
  hints:
    - "One command starts everything that the compose file describes."
    - "The command is `docker compose up`, with `-d` for the background. Run it in the folder with `compose.yaml`; a new terminal is there already. Then open the page."
    - |
      ```bash run
      docker compose up -d
      ```

      For the question: the page says that a host called redis does not respond. No container has that name yet.

redis:
  goal: add a service called redis, and start it
  points: 2
  needs: [up]
  questions:
    second-up:
      ask: "web is running. What does the second `docker compose up -d` do?"
      choices:
        - "It stops everything and starts both again"
        - "It leaves web running and creates redis"
        - "It fails, because web exists already"
        - "It creates a second web"
  expect:
    - compose: { services: { web: {}, redis: { image: "redis:8" } } }
    - script:
        name: a web server that reaches Redis by the name redis
        in: stall-web-1
        reads: true
        run: |
          for _ in 1 2 3; do
            printf 'PING\r\nQUIT\r\n' | nc -w 5 redis 6379 | grep -q PONG && exit 0
            sleep 1
          done
          echo "web gets no response from redis. If Redis has just started, check again in a moment. Otherwise make sure that both services are in the same network."; exit 1
    - answer:
        question: second-up
        accept: "It leaves web running and creates redis"
        explain: "Read what Compose printed about each container: \"Running\" means that it had nothing to do. Compose compares the file with what is there, and changes only what differs."
  wrong:
    - name: Redis started by hand, not as a service
      run: ["docker run -d --name redis --network stall_default redis:8"]
      code: compose.no-service
      undo: ["docker rm -fv redis"]
    - name: another name for the service
      run: ["#: save wrong-name.yaml as compose.yaml", "docker compose up -d"]
      code: compose.no-service
      undo: ["docker rm -fv stall-database-1"]
  observe:
    only-redis:
      first: ["#: save step-redis.yaml as compose.yaml"]
      prints: ["Container stall-web-1 Running", "Container stall-redis-1 Started"]
      proves: { second-up: "It leaves web running and creates redis" }
    counts:
      run: curl -s localhost:8000
      prints: "Visitor number 1<"
      within: 60
  hints:
    - "A second entry below services, beside web. Its name matters: the web server looks for it."
    - "`redis:` begins in the same column as `web:`, and `image: redis:8` stands two spaces further in. Save the file, then run `docker compose up -d` again and open the page."
    - |
      Add these two lines at the end of `compose.yaml`, and save:

      ```yaml copy
        redis:
          image: redis:8
      ```

      Then start it, and open port 8000:

      ```bash run
      docker compose up -d
      ```

      For the question: Compose only adds what is missing.

look:
  goal: look into the project, and set the counter to 100
  points: 1
  needs: [redis]
  expect:
    - exec: { in: "redis:8", argv: [redis-cli, get, visitors], stdout: "^1[0-9][0-9]\\b", wanted: a counter that was set to 100, reads: true }
  why:
    exec.wrong-output: "The key visitors in the running Redis has not been set to 100. Run `redis-cli` in the container of the service redis, as the line with `get` does."
  wrong:
    - name: redis-cli in a new container
      run: ["docker compose run --rm redis redis-cli set visitors 100"]
      code: exec.wrong-output
  accepts:
    - name: with docker exec
      run: ["docker exec stall-redis-1 redis-cli SET visitors 100"]
  observe:
    listed:
      prints: ["stall-web-1 ... Up", "stall-redis-1 ... Up", "web-1 | "]
    count:
      prints: '"1"'
    continues:
      run: curl -s localhost:8000
      prints: Visitor number 101
  hints:
    - "Run `redis-cli` in the container of the service redis, as the line with `get` does."
    - "Replace `get visitors` by `set visitors 100`. `docker compose exec` takes the service's name, then the command with its arguments."
    - |
      ```bash run
      docker compose exec redis redis-cli set visitors 100
      ```

lost:
  goal: close the stall, open it again, and say where the number went
  points: 2
  needs: [look]
  open: graph
  questions:
    where:
      ask: "The page counts from 1 again. Where is the old number now?"
      choices:
        - "In the image redis:8"
        - "In a volume that no container uses any more"
        - "Nowhere: it was deleted with the container"
        - "In the memory of the web server"
  expect:
    - event: { type: container, action: destroy, attributes: { com.docker.compose.service: redis } }
    - compose: { services: { web: {}, redis: {} } }
    - answer:
        question: where
        accept: "In a volume that no container uses any more"
        explain: "Redis saves its data in /data. Look at the graph: what was mounted there before, and did `down` remove it?"
  why:
    event.never: &open "The container of redis has not been removed in this step. Close the stall with `docker compose down`."
    event.earlier: *open
    event.other: *open
    compose.not-started: "The stall is closed. Open it again with `docker compose up -d`, and look at the page."
  wrong:
    - name: a restart, which keeps the containers
      run: ["docker compose restart", "#: answer where = In a volume that no container uses any more"]
      code: event.earlier
  observe:
    removed:
      prints: ["Container stall-redis-1 Removed", "Network stall_default Removed"]
    from-one:
      run: curl -s localhost:8000
      prints: "Visitor number 1<"
      within: 60
    old-number:
      run: "docker run --rm -v $(docker volume ls -q -f dangling=true):/data redis:8 sh -c 'redis-server --daemonize yes; until redis-cli get visitors | grep ^1; do sleep 1; done' | tail -n 1"
      prints: 101
      proves: { where: "In a volume that no container uses any more" }
  hints:
    - "First down, then up. Then look at the number on the page, and at the volumes."
    - "Compare the volume that Redis uses now with the one that it used before. Is the earlier one still listed?"
    - |
      ```bash run
      docker compose down
      docker compose up -d
      ```

      For the question: the old volume is still there, but the new container has another one.

volume:
  goal: keep the number in the volume counter-vol, use the network counter-net, and prove that 500 survives
  points: 3
  needs: [lost]
  expect:
    - compose:
        services:
          web: { networks: [counter-net] }
          redis: { networks: [counter-net], volumes: ["counter-vol:/data"] }
    # Applying the changed file replaces one container; the test replaces the next.
    - event: { type: container, action: destroy, attributes: { com.docker.compose.service: redis }, count: 2 }
    - script:
        name: a number of at least 500 that Redis has loaded from the volume
        in: "redis:8"
        reads: true
        run: |
          timeout 15 sh -c 'until redis-cli ping 2>&1 | grep -q PONG; do sleep 1; done' || { echo "Redis is not ready yet. Check again in a moment."; exit 1; }
          [ "$(redis-cli get visitors)" -ge 500 ] 2>/dev/null ||
            { echo "The counter is below 500. Set it to 500, then take the project down, without its volumes, and start it again."; exit 1; }
          ! redis-cli info commandstats | grep -q '^cmdstat_set:' ||
            { echo "The counter was set in the container that runs now. Take the project down and start it again, to see whether the number survives."; exit 1; }
  why:
    event.too-few: &untested "The number has not outlived a container yet. Set it to 500, then take the project down and start it again. A restart keeps the container."
    event.earlier: *untested
    event.never: *untested
  wrong:
    - name: the number set after the test
      run:
        - "#: save compose.yaml"
        - "docker compose up -d && docker compose down && docker compose up -d"
        - "until docker exec stall-redis-1 redis-cli set visitors 500; do sleep 1; done"
      code: script.failed
      undo: ["docker compose down --volumes"]
  accepts:
    - name: in an override file, with the long syntax
      run:
        - "#: save step-redis.yaml as compose.yaml"
        - "#: save override.yaml as compose.override.yaml"
        - "docker compose up -d"
        - "until docker exec stall-redis-1 redis-cli set visitors 500; do sleep 1; done"
        - "docker compose down && docker compose up -d"
        - "until docker exec stall-redis-1 redis-cli ping; do sleep 1; done"
  observe:
    survives:
      run: curl -s localhost:8000
      prints: Visitor number 501
  hints:
    - "Three changes: redis mounts a volume, both services list a network, and the volume and the network are declared at the end of the file."
    - "Redis saves its data in `/data`, so the mount is `counter-vol:/data`. Apply the file first, then set the number, then `down` and `up`."
    - |
      ```yaml save=compose.yaml
      name: stall

      services:
        web:
          build: .
          ports:
            - "8000:8000"
          networks:
            - counter-net

        redis:
          image: redis:8
          networks:
            - counter-net
          volumes:
            - counter-vol:/data

      networks:
        counter-net:

      volumes:
        counter-vol:
      ```

      ```bash run
      docker compose up -d
      ```

      ```bash run
      docker compose exec redis redis-cli set visitors 500
      ```

      ```bash run
      docker compose down
      docker compose up -d
      ```

tidy:
  goal: remove the project with its volume and the leftover network
  points: 1
  needs: [volume]
  questions:
    left:
      ask: "What of the current file does a plain `docker compose down` leave behind?"
      choices: ["The containers", "The network", "The volume", "Nothing"]
  expect:
    - compose: { down: true, volumes: [] }
    - answer:
        question: left
        accept: "The volume"
        explain: "Run `docker compose down`, then `docker ps -a`, `docker network ls` and `docker volume ls`. Which of them still lists something that the file describes?"
  wrong:
    - name: the network of the old file forgotten
      run: ["docker compose down --volumes", "#: answer left = The volume"]
      code: compose.leftover-network
  accepts:
    - name: each by its name
      run: ["docker compose down", "docker volume rm -f stall_counter-vol", "docker network prune -f", "#: answer left = The volume"]
  observe:
    leftovers:
      prints: ["local stall_counter-vol", "stall_default bridge"]
      lacks: "stall_counter-net bridge"
      proves: { left: "The volume" }
    anonymous:
      run: docker volume prune -f
      prints: "Deleted Volumes:"
  hints:
    - "`down` has an option for the volumes."
    - "The option is `--volumes`, or `-v`. It works although the containers are gone already. The leftover network has a command of its own: `docker network rm`."
    - |
      ```bash run
      docker compose down --volumes
      docker network rm stall_default
      ```

      For the question: the volume.
