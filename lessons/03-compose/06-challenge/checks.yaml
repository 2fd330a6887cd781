desk:
  goal: the page on port {{port}} shows the ledger's bookings, and the ledger publishes no port
  points: 3
  expect:
    - script:
        name: a booking page on port {{port}} that shows what the ledger holds
        scratch: compose
        timeout: 240
        run: |
          ports() { docker ps -f label=com.docker.compose.project=ferry -f "label=com.docker.compose.service=$1" --format '{{.Ports}}'; }
          ports desk | grep -q ':{{port}}->' || { echo "No running container of desk publishes port {{port}}."; exit 1; }
          ! ports ledger | grep -qe '->' || { echo "The ledger publishes a port."; exit 1; }
          docker compose up -d ledger desk >/dev/null 2>&1 || { echo "In a fresh copy of your project, ledger and desk do not start."; exit 1; }
          name=test-$$-$(date +%s)
          docker compose exec -T ledger timeout 60 sh -c "until wget -qO /dev/null 'http://127.0.0.1:{{ledger-port}}/?$name'; do sleep 1; done" >/dev/null 2>&1 ||
            { echo "In a fresh copy of your project, the ledger does not accept a booking."; exit 1; }
          docker compose exec -T desk wget -qO- http://127.0.0.1:8000/ 2>/dev/null | grep -q "$name" ||
            { echo "In a fresh copy of your project, a booking in the ledger does not appear on the page of desk."; exit 1; }
          curl -fs -m 20 http://localhost:{{port}}/ | grep -q Bookings ||
            { echo "A fresh copy of your project works, but port {{port}} does not show the bookings. Does the port lead to where desk listens, and is the running project up to date?"; exit 1; }
  wrong:
    - name: a static page
      run: ["#: save wrong/static-page.yaml as compose.override.yaml", "docker compose up -d desk"]
      code: script.failed
      undo: ["rm compose.override.yaml"]
  accepts:
    - name: an override file, two networks and an alias
      run: ["#: save accepts/desk.yaml as compose.override.yaml", "docker compose up -d"]
  hints:
    - "There are two connections: from your browser to desk, and from desk to the ledger. Repair one at a time."
    - "The log of desk says on which port it listens. Once the page loads, it says why the ledger does not respond."
    - "A published port has the machine's port first and the container's second. A service reaches another by its service name, and only if they share a network."

bookings:
  goal: bookings survive when the project is taken down and started again
  points: 2
  expect:
    - script:
        name: a booking that outlives the ledger's container
        scratch: compose
        timeout: 240
        run: |
          start() { docker compose up -d ledger >/dev/null 2>&1 || { echo "In a fresh copy of your project, the ledger does not start."; exit 1; }; }
          ledger() { docker compose exec -T ledger timeout 60 sh -c "$1" 2>/dev/null; }
          name=test-$$-$(date +%s)
          start
          # Through the file, so that a lost booking is reported without waiting for the ledger twice.
          ledger "mkdir -p /ledger-{{season}} && echo $name >> /ledger-{{season}}/bookings" ||
            { echo "In a fresh copy of your project, the ledger cannot save a booking."; exit 1; }
          docker compose down -t 1 >/dev/null 2>&1
          start
          ledger "grep -q $name /ledger-{{season}}/bookings" ||
            { echo "In a copy of your project, a booking was gone after the project had been taken down and started again."; exit 1; }
          ledger "until wget -qO- http://127.0.0.1:{{ledger-port}}/; do sleep 1; done" | grep -q "$name" ||
            { echo "The booking is still in its file, but the ledger does not serve it."; exit 1; }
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
        run: |
          docker compose up --no-start ledger >/dev/null 2>&1 || { echo "Compose cannot create the ledger from your files."; exit 1; }
          ledger=$(docker compose ps -aq ledger)
          test=$(docker inspect -f '{{with .Config.Healthcheck}}{{join .Test "\x1f"}}{{end}}' "$ledger")
          [ -n "$test" ] || { echo "Docker cannot tell whether the ledger is ready."; exit 1; }
          # The student's test, in a container that looks like a ledger that is still loading.
          docker run --rm --name "$SCRATCH-loading" --network none --add-host ledger:127.0.0.1 --volumes-from "$ledger" ferry:1 sh -c '
            mkdir -p /ledger-{{season}}; touch /ledger-{{season}}/bookings
            IFS=$(printf "\037"); set -f; set -- $1
            if [ "$1" = CMD-SHELL ]; then set -- sh -c "$2"; else shift; fi
            if timeout 20 "$@" >/dev/null 2>&1; then echo "The health check passes although the ledger is not ready."; exit 1; fi
          ' sh "$test" || exit 1
          docker compose up -d ledger printer >/dev/null 2>&1 || { echo "On a cold start, Compose gives up before the ledger is healthy."; exit 1; }
          printer=$(docker compose ps -aq printer)
          state() { docker inspect -f "$1" "$printer"; }
          ready=$(docker logs -t "$ledger" 2>&1 | grep -m 1 'ledger: ready' | cut -d ' ' -f 1)
          first=$(printf '%s\n' "$ready" "$(state '{{.State.StartedAt}}')" | sort | head -n 1)
          [ -n "$ready" ] && [ "$first" = "$ready" ] && [ "$(state '{{.RestartCount}}')" = 0 ] ||
            { echo "On a cold start, the printer's container starts before the ledger is ready."; exit 1; }
          connects() {
            for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15; do
              [ "$(docker logs "$printer" 2>&1 | grep -c 'printer: connected')" -ge "$1" ] && return
              sleep 1
            done
            return 1
          }
          connects 1 || { echo "The printer starts after the ledger, but does not connect to it."; exit 1; }
          pid=$(state '{{.State.Pid}}')
          [ "$pid" -gt 0 ] && kill -9 "$pid" && connects 2 || { echo "The cold start works, but the printer does not come back after a crash."; exit 1; }
  wrong:
    - name: a health check that always passes, late enough
      run: ["#: save wrong/echo-ok.yaml as compose.override.yaml"]
      code: script.failed
    - name: a fixed delay in the printer
      run: ["#: save wrong/no-waiting.yaml as compose.override.yaml"]
      code: script.failed
      undo: ["rm compose.override.yaml"]
  accepts:
    - name: a port probe and another restart policy
      run: ["#: save accepts/printer.yaml as compose.override.yaml"]
  hints:
    - "Started is not ready. The three points of the goal are three settings in two services."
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
          [ "$count" = {{gates}} ] || { echo "The service gate needs {{gates}} running containers, and has $count."; exit 1; }
          names=$(docker inspect -f 'Gate {{.Config.Hostname}}' $running)
          pages=
          for number in $(seq {{gates}}); do
            page=$(curl -fs -m 10 --retry 3 --retry-all-errors "http://localhost:9{{pier}}$number/") && echo "$names" | grep -qxF "$page" ||
              { echo "No gate responds on port 9{{pier}}$number."; exit 1; }
            case $pages in *"<$page>"*) echo "Two ports show the same name: $page."; exit 1 ;; esac
            pages="$pages<$page>"
          done
          docker compose up --no-start --no-deps gate >/dev/null 2>&1
          count=$(docker compose ps -aq gate | grep -c .)
          [ "$count" = {{gates}} ] || { echo "Started from your files alone, gate needs {{gates}} containers, and gets $count."; exit 1; }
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
    - "Containers of one service cannot share a container name or a published port, and with a fixed host name they all show the same page."
    - "Remove the fixed name, publish a range of ports, and give the service its number of containers in the file."
