board:
  goal: the board on host port {{port}} shows the timetable from the workspace
  points: 3
  expect:
    - script:
        name: the departure board on port {{port}}, with the timetable from the workspace
        reads: false
        run: |
          no() { echo "$1"; exit 1; }
          set -- $(docker inspect -f '{{.State.Running}} {{.Image}} {{.Config.Hostname}}' ferry-board 2>/dev/null)
          [ "$1" = true ] || no "No container called ferry-board is running."
          [ "$2" = "$(docker image inspect -f '{{.Id}}' ferry:1.0)" ] || no "ferry-board was not created from ferry:1.0."
          # The page repeats the request's address, which a copy of the page cannot do.
          request=/?check=$(date +%s%N)
          page=$(curl -s -m 10 --retry 2 --retry-delay 1 --retry-all-errors "http://127.0.0.1:{{port}}$request") || no "There's no response on host port {{port}}."
          echo "$page" | grep -qF "Served by $3 for $request" || no "Port {{port}} responds, but not with a page from the program board in ferry-board."
          [ -s timetable/departures.txt ] || no "timetable/departures.txt in the workspace is missing or empty."
          case $page in
            *"$(cat timetable/departures.txt)"*) ;;
            *) no "The board responds, but it doesn't show the departures from timetable/departures.txt." ;;
          esac
          [ "$(docker exec ferry-board stat -L -c %i /timetable/departures.txt)" = "$(stat -L -c %i timetable/departures.txt)" ] ||
            no "The board shows a copy of the timetable, so it would miss a change to the file in the workspace."
  wrong:
    - name: the timetable copied into the container
      run:
        - "docker rm -f ferry-board"
        - "docker run -d --name ferry-board -p {{port}}:8000 ferry:1.0 board"
        - "docker cp timetable ferry-board:/"
      code: script.failed
    - name: a static page in place of the program
      run:
        - "docker rm -f ferry-board"
        - "docker run -d --name ferry-board -p {{port}}:8000 -v ./timetable:/timetable ferry:1.0 sh -c 'cp /timetable/departures.txt /tmp/index.html; httpd -f -p 8000 -h /tmp'"
      code: script.failed
  accepts:
    - name: another port inside, and the long form of the mount
      run:
        - "docker rm -f ferry-board"
        - "docker run -d --name ferry-board -p {{port}}:80 -e LISTEN=0.0.0.0:80 --mount type=bind,src=$PWD/timetable,dst=/timetable ferry:1.0 board"
  hints:
    - "There are two faults: one stops requests from reaching the program, and the other stops the program from seeing the timetable. Start with the container's log."
    - "Compare the address and port in the log with the port that's published. Then check in the graph what's mounted, and where."
    - "The program must listen on all addresses, on the container port that host port {{port}} forwards to. The workspace's folder, rather than a volume, belongs at `/timetable`. Both changes need a new container."

kiosk:
  goal: the kiosk sells tickets, and finds the fare service by name
  points: 2
  expect:
    - script:
        name: a ticket from the kiosk, with the price from ferry-fares
        timeout: 90
        texts: { sell: sell }
        reads: false
        run: |
          no() { echo "$1"; exit 1; }
          kiosk=ferry-kiosk-{{pier}}
          image=$(docker image inspect -f '{{.Id}}' ferry:1.0)
          for name in $kiosk ferry-fares; do
            set -- $(docker inspect -f '{{.State.Running}} {{.Image}} {{.Config.Hostname}} {{.HostConfig.NetworkMode}}' $name 2>/dev/null)
            [ "$1" = true ] || no "No container called $name is running."
            [ "$2" = "$image" ] || no "$name was not created from ferry:1.0."
          done
          [ "$4" != host ] && [ -z "$(docker port ferry-fares)" ] || no "ferry-fares is reachable on a host port."
          [ "$(docker exec $kiosk cat /bin/sell)" = "$(printf %s "$sell")" ] || no "The program sell in $kiosk has been changed."
          ticket=$(docker exec $kiosk sell 2>&1) || { echo "$ticket"; no "sell in $kiosk doesn't print a ticket."; }
          [ "$ticket" = "Ticket: 4.50 (price from $3)" ] || no "The price on the ticket doesn't come from the program fares in ferry-fares."
          # Only Docker's DNS follows a container to a new address; an address, an id or a line in /etc/hosts does not.
          docker exec $kiosk sh -c 'host=${FARES_HOST:-ferry-fares}
            ! echo "$host" | grep -Eqx "[0-9.]+|[0-9a-f]{12}" && ! tr "\t" " " </etc/hosts | grep -Eq " $host( |\$)"' ||
            no "The kiosk sells tickets, but only until ferry-fares is replaced and gets another address."
  wrong:
    - name: the address in place of the name
      run:
        - "docker rm -f ferry-kiosk-{{pier}}"
        - "docker run -d --name ferry-kiosk-{{pier}} --network {{kiosk-fares-network}} -e FARES_HOST=$(docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' ferry-fares) ferry:1.0 sleep 365d"
      code: script.failed
  accepts:
    - name: both replaced, with an alias
      run:
        - "docker rm -f ferry-kiosk-{{pier}} ferry-fares"
        - "docker network create tickets"
        - "docker run -d --name ferry-fares --network tickets --network-alias prices ferry:1.0 fares"
        - "docker run -dit --name ferry-kiosk-{{pier}} --network tickets -e FARES_HOST=prices ferry:1.0 sh"
  hints:
    - "Run `sell` in the kiosk, and see which hostname it asks for. Then find both containers in the graph."
    - "Is that really the fare service's name? And on which kind of network does Docker resolve container names?"
    - "Both containers must share a network other than the default `bridge`, and `FARES_HOST` must be a name that the fare service has on it. Changing a variable takes a new container."

bookings:
  goal: all 25 bookings are listed, and they survive an update
  points: 3
  expect:
    - script:
        name: all 25 bookings, stored outside the container
        reads: false
        run: |
          no() { echo "$1"; exit 1; }
          set -- $(docker inspect -f '{{.State.Running}} {{.Image}}' ferry-bookings 2>/dev/null)
          [ "$1" = true ] || no "No container called ferry-bookings is running."
          [ "$2" = "$(docker image inspect -f '{{.Id}}' ferry:1.0)" ] || no "ferry-bookings was not created from ferry:1.0."
          old=$(seq -f 'R-%g North Island' {{first}} $(({{first}} + 23)))
          list=$(docker exec ferry-bookings book 2>/dev/null)
          found=$(echo "$list" | grep -xF "$old" | sort -u | wc -l)
          [ "$found" = 24 ] || no "book lists $found of the 24 old bookings."
          echo "$list" | grep -qF R-{{late}} || no "book lists the old bookings, but not R-{{late}} Lighthouse."
          set -- $(docker inspect -f '{{range .Mounts}}{{if or (eq .Destination "/data") (eq .Destination "/data/bookings.txt")}}{{.RW}} {{.Type}} {{.Source}} {{end}}{{end}}' ferry-bookings)
          [ "$2" = volume ] || [ "$2" = bind ] || no "All bookings are listed, but they would be removed with the container."
          ! echo "$3" | grep -Eq '/volumes/[0-9a-f]{64}/' || no "The bookings are in a volume without a name. The next container would get a new, empty one."
          [ "$1" = true ] || no "All bookings are listed, but no new one can be stored: the mount is read-only."
  wrong:
    - name: copied into the container's own layer
      run:
        - "docker rm -f ferry-bookings"
        - "docker run -d --name ferry-bookings -v ferry-{{store-full}}-{{volume}}:/old ferry:1.0 sleep 365d"
        - "docker exec ferry-bookings sh -c 'cp -r /old /data; book R-{{late}} Lighthouse'"
      code: script.failed
    - name: the volume with only the oldest bookings
      run:
        - "docker rm -f ferry-bookings"
        - "docker run -d --name ferry-bookings -v ferry-{{store-stale}}-{{volume}}:/data ferry:1.0 sleep 365d"
        - "docker exec ferry-bookings book R-{{late}} Lighthouse"
      code: script.failed
  accepts:
    - name: moved to a folder of the workspace
      run:
        - "docker run --rm -v ferry-{{store-full}}-{{volume}}:/from:ro -v ./bookings:/to busybox cp /from/bookings.txt /to"
        - "echo R-{{late}} Lighthouse >>bookings/bookings.txt"
        - "docker rm -f ferry-bookings"
        - "docker run -d --name ferry-bookings -v ./bookings:/data ferry:1.0 sleep 365d"
  hints:
    - "Removing a container doesn't remove its named volumes. Which volumes does this host have?"
    - "A temporary container can mount a volume and print what is in it. Count the lines: one volume has only some of the bookings."
    - "The volume with all 24 bookings belongs at `/data` in a new container. Then add the latest booking with `book`."

horn:
  goal: the horn runs for pier {{pier}}, and comes back after every crash
  points: 2
  expect:
    - script:
        name: a horn for pier {{pier}} that comes back after a crash
        timeout: 120
        reads: false
        run: |
          no() { echo "$1"; exit 1; }
          horn() { docker top ferry-horn -o pid,args 2>/dev/null | awk '$2 ~ /sh$/ && $3 ~ /horn$/ { print $1; exit }'; }
          ready() { [ -n "$1" ] && grep -qzx PIER={{pier}} "/proc/$1/environ"; }
          set -- $(docker inspect -f '{{.State.Status}} {{.Image}} {{.HostConfig.RestartPolicy.MaximumRetryCount}} {{.HostConfig.RestartPolicy.Name}}' ferry-horn 2>/dev/null)
          [ "$1" = running ] || no "No container called ferry-horn is running."
          [ "$2" = "$(docker image inspect -f '{{.Id}}' ferry:1.0)" ] || no "ferry-horn was not created from ferry:1.0."
          before=$(horn)
          [ -n "$before" ] || no "The program horn is not running in ferry-horn."
          ready "$before" || no "horn is running, but not for pier {{pier}}."
          [ "${4:-no}" != no ] || no "horn is running, but Docker wouldn't restart it after a crash."
          [ "$3" = 0 ] || no "horn is running, but Docker would give up after too many crashes."
          kill -9 "$before"
          for _ in $(seq 30); do
            sleep 1
            after=$(horn)
            [ "$after" != "$before" ] && ready "$after" && exit 0
          done
          no "The check killed horn, and it hasn't come back."
  wrong:
    - name: a limited number of restarts
      run:
        - "docker rm -f ferry-horn"
        - "docker run -d --name ferry-horn --restart on-failure:3 -e PIER={{pier}} ferry:1.0 horn"
      code: script.failed
    - name: a container that only stays up
      run:
        - "docker rm -f ferry-horn"
        - "docker run -d --name ferry-horn --restart always -e PIER={{pier}} ferry:1.0 sleep 365d"
      code: script.failed
  accepts:
    - name: the variable from a shell, and the policy added later
      run:
        - "docker rm -f ferry-horn"
        - "docker run -d --name ferry-horn ferry:1.0 sh -c 'PIER={{pier}} horn'"
        - "docker update --restart on-failure ferry-horn"
  hints:
    - "Start with the container's status and its log."
    - "Compare the container's variables with the table and with your pier, character by character. Then look at its restart policy."
    - "A new container needs `PIER` set to {{pier}}, and a restart policy that has no limit on the number of restarts."
