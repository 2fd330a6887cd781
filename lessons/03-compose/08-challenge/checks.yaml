desk:
  goal: the page on port {{port}} shows the ledger's bookings, and the ledger publishes no port
  points: 3
  expect:
    - script:
        name: a booking page on port {{port}} that shows what the ledger holds
        scratch: compose
        timeout: 240
        helpers: checks.sh
        texts: { ledger_program: ledger }
        run: |
          ports() { docker ps -f label=com.docker.compose.project=ferry -f "label=com.docker.compose.service=$1" --format '{{.Ports}}'; }
          ports desk | grep -q ':{{port}}->' || fail "No running container of desk publishes port {{port}}."
          ! ports ledger | grep -qe '->' || fail "The ledger publishes a port."
          skip_loading
          compose up -d ledger desk || fail "In a fresh copy of your project, ledger and desk do not start."
          name=test-$$-$(date +%s)
          retry 30 ask_ledger "$name" || fail "In a fresh copy of your project, the ledger does not accept a booking."
          retry 3 docker exec "$SCRATCH-desk-1" sh -c "wget -qO- http://127.0.0.1:8000/ | grep -q $name" ||
            fail "In a fresh copy of your project, a booking in the ledger does not appear on desk's page."
          # The running ledger may still be loading.
          retry 24 sh -c 'curl -fs -m 20 http://localhost:{{port}}/ | grep -q Bookings' ||
            fail "A fresh copy of your project works, but port {{port}} does not show the bookings. Does the port lead to where desk listens, and is the running project up to date?"
  wrong:
    - name: a static page
      run: ["#: save wrong/static-page.yaml as compose.override.yaml", "docker compose up -d desk"]
      code: script.failed
      undo: ["rm compose.override.yaml"]
  accepts:
    - name: an override file, two networks and an alias
      run: ["#: save accepts/desk.yaml as compose.override.yaml", "docker compose up -d"]
  hints:
    - "There are two connections: from your browser to desk, and from desk to the ledger. Fix one at a time."
    - "desk's log says which port it listens on. Once the page loads, it shows the error that desk gets from contacting the ledger."
    - "In `ports`, the host port comes first and the container port second. A service reaches another by its service name, and only if they share a network."

bookings:
  goal: bookings survive when the project is taken down and started again
  points: 2
  expect:
    - script:
        name: a booking that outlives the ledger's container
        scratch: compose
        timeout: 240
        helpers: checks.sh
        texts: { ledger_program: ledger }
        run: |
          start() {
            compose up -d ledger && retry 30 ask_ledger "$1" || fail "In a fresh copy of your project, the ledger does not start."
          }
          name=test-$$-$(date +%s)
          skip_loading
          start "$name"
          ask_ledger | grep -q "$name" || fail "In a fresh copy of your project, the ledger cannot save a booking."
          docker rm -f $(docker ps -aq -f "label=com.docker.compose.project=$SCRATCH") >/dev/null
          start
          ask_ledger | grep -q "$name" || fail "In a copy of your project, a booking was gone after the containers had been removed and created again."
  wrong:
    - name: an anonymous volume
      run: ["#: save wrong/anonymous-volume.yaml as compose.override.yaml"]
      code: script.failed
      undo: ["rm compose.override.yaml"]
  accepts:
    - name: a bind mount
      run: ["#: save accepts/bookings.yaml as compose.override.yaml"]
  hints:
    - "Find out where the ledger writes, and what is mounted there."
    - "The first line of the ledger's log names its folder. Compare it with the mounts in the graph."
    - "Data outlives a container in a named volume, mounted at the folder that the program really uses. A new container does not get the anonymous volume of a removed one."

printer:
  goal: the printer waits for a healthy ledger, and comes back after a crash
  points: 3
  expect:
    - script:
        name: a cold start in the right order, and a printer that comes back
        scratch: compose
        timeout: 300
        helpers: checks.sh
        texts: { ledger_program: ledger }
        run: |
          # The ledger loads until this script lets it finish, so nothing depends on which container is faster.
          load_with 'touch /check/loading; until [ -e /check/loaded ]; do sleep 0.3; done'
          # This creates the printer and all that it depends on, directly or not.
          compose create printer || fail "Compose cannot create the printer from your files."
          created=$(docker ps -a -f "label=com.docker.compose.project=$SCRATCH" --format '{{.Names}} {{.Label "com.docker.compose.depends_on"}}')
          echo "$created" | grep -q '[ ,]ledger:service_healthy' || fail "On a cold start, the printer's container does not wait until the ledger is healthy."
          test=$(docker inspect -f '{{with .Config.Healthcheck}}{{join .Test "\x1f"}}{{end}}' "$ledger")
          [ "${test:-NONE}" != NONE ] || fail "Docker cannot tell whether the ledger is ready."
          outlasts "$ledger" 8 || fail "On a cold start, Compose can give up before the ledger is healthy."
          healthy() (
            IFS=$(printf '\037'); set -f; set -- $test
            if [ "$1" = CMD-SHELL ]; then set -- sh -c "$2"; else shift; fi
            timeout 60 docker exec "$ledger" "$@" >/dev/null 2>&1
          )
          docker start "$ledger" >/dev/null && retry 120 test -e "$own/loading" || fail "In a fresh copy of your project, the ledger does not start."
          ! healthy || fail "The health check passes although the ledger is not ready."
          touch "$own/loaded"
          retry 15 healthy || fail "The health check fails although the ledger is ready."
          docker start $(echo "$created" | cut -d ' ' -f 1 | tac) >/dev/null
          retry 40 logged printer 'printer: connected' 1 || fail "The printer starts after the ledger, but does not connect to it."
          set -- $(docker inspect -f '{{.State.Pid}} {{.HostConfig.RestartPolicy.Name}}' "$SCRATCH-printer-1")
          [ "$1" -gt 0 ] && [ "${2:-no}" != no ] && kill -9 "$1" && retry 40 logged printer 'printer: connected' 2 ||
            fail "The cold start works, but the printer does not come back after a crash."
  wrong:
    - name: a health check that gives up too early
      run: ["#: save wrong/impatient.yaml as compose.override.yaml"]
      code: script.failed
    - name: a health check that always passes, late enough
      run: ["#: save wrong/echo-ok.yaml as compose.override.yaml"]
      code: script.failed
    - name: a fixed delay in the printer
      run: ["#: save wrong/no-waiting.yaml as compose.override.yaml"]
      code: script.failed
      undo: ["rm compose.override.yaml"]
  accepts:
    - name: a port probe, another restart policy, and a dependency by way of desk
      run: ["#: save accepts/printer.yaml as compose.override.yaml"]
  hints:
    - "A started container isn't necessarily ready. The three requirements take three settings, spread over two services."
    - "The ledger is ready when it responds on the port that its log names. The image has `wget`."
    - "The ledger needs a health check that allows for its slow start. The printer needs a dependency with a condition, and a restart policy."

gates:
  goal: "{{gates}} gates with different names, on the ports 9{{pier}}1 to 9{{pier}}{{gates}}"
  points: 2
  expect:
    - script:
        name: "{{gates}} gates, each on its own port and with its own name"
        scratch: compose
        timeout: 180
        run: |
          running=$(docker ps -q -f label=com.docker.compose.project=ferry -f label=com.docker.compose.service=gate)
          count=$(echo "$running" | grep -c .)
          [ "$count" = {{gates}} ] || { echo "The service gate needs {{gates}} running containers, but has $count."; exit 1; }
          names=$(docker inspect -f 'Gate {{.Config.Hostname}}' $running)
          pages=
          for number in $(seq {{gates}}); do
            page=$(curl -fs -m 10 --retry 3 --retry-all-errors "http://localhost:9{{pier}}$number/") && echo "$names" | grep -qxF "$page" ||
              { echo "No gate responds on port 9{{pier}}$number."; exit 1; }
            case $pages in *"<$page>"*) echo "Two ports show the same name: $page."; exit 1 ;; esac
            pages="$pages<$page>"
          done
          docker compose up --no-start --no-deps gate >/dev/null 2>&1
          count=$(docker ps -aq -f "label=com.docker.compose.project=$SCRATCH" -f label=com.docker.compose.service=gate | grep -c .)
          [ "$count" = {{gates}} ] || { echo "Started from your files alone, gate needs {{gates}} containers, but gets $count."; exit 1; }
  wrong:
    - name: the number only on the command line
      run: ["#: save wrong/no-scale.yaml as compose.override.yaml", "docker compose up -d --scale gate={{gates}} gate"]
      code: script.failed
      undo: ["rm compose.override.yaml"]
  accepts:
    - name: deploy.replicas in an override file
      run: ["#: save accepts/gates.yaml as compose.override.yaml", "docker compose up -d gate"]
  hints:
    - "Which settings of gate can belong to only one container?"
    - "Containers of one service cannot share a container name or a host port, and with a fixed hostname they all show the same page."
    - "Remove the fixed name, publish a range of ports, and set the number of replicas in the file."
