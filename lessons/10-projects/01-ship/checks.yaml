development:
  goal: an edit of the API that takes effect without a build
  points: 10
  prepare:
    run:
      - cp -r /srv/given/. . && touch /tmp/began && sleep 1 && tr -d - < /proc/sys/kernel/random/uuid | tee /root/password > db_password.txt
      - docker compose -f compose.yaml -f compose.dev.yaml up -d --build
  expect:
    - script:
        name: a new version after an edit
        reads: false
        timeout: 300
        helpers: checks.sh
        run: |
          compose="docker compose -f compose.yaml -f compose.dev.yaml"
          eventually 90 shows /api/version '"1.0"' || fail "In development, localhost:8080/api/version doesn't respond."
          if $compose config | grep -q '^ *develop:'; then
            setsid $compose watch --no-up > /tmp/watch.log 2>&1 &
            trap "kill -9 -$!" EXIT
            eventually 60 grep -qi 'watch' /tmp/watch.log
          fi
          container api
          image=$(inspect '{{.Image}}')
          # Saved again now and then, in case a watcher wasn't ready yet.
          edited() {
            sed "s/^VERSION = .*/VERSION = \"2.0\"/" /srv/given/api/app.py > api/app.py
            eventually 35 shows /api/version '"2.0"'
          }
          edited || edited || edited || fail "api/app.py was changed, but /api/version still shows the old version."
          container api
          [ "$(inspect '{{.Image}}')" = "$image" ] || fail "The edit took effect only through a new image."
  hints:
    - "Mount the folder and run a server that reloads, or use a `sync+restart` rule of Compose Watch."

build:
  goal: images that build
  points: 5
  prepare:
    run:
      - cp -r /srv/given/. . && rm -rf web/dist && docker ps -aq | xargs -r docker rm -fv && docker volume prune -af
      - docker compose build
  expect:
    - compose: { file: { services: { web: { build: true }, api: { build: true } } } }

page:
  goal: the built front end on port 8080
  points: 10
  needs: [build]
  prepare:
    run: [docker compose up -d]
  expect:
    - script:
        name: the page and its script
        reads: true
        timeout: 200
        helpers: checks.sh
        run: |
          eventually 90 shows / 'Notice board' || fail "localhost:8080 doesn't serve the notice board."
          script=$(curl -s localhost:8080 | grep -o '/main\.[0-9a-f]*\.js') || fail "The page isn't the built one. Serve the folder dist."
          shows "$script" /api/notes || fail "The page's script $script isn't served."
          for service in web api; do
            container $service
            ! inspect '{{range .Mounts}}{{if eq .Type "bind"}}{{println .Destination}}{{end}}{{end}}' | grep -v '^/run/secrets/' | grep . ||
              fail "In production, $service mounts this from the host. Its files must be in its image."
          done

notes:
  goal: a note that is saved and listed through port 8080
  points: 10
  needs: [build]
  expect:
    - script:
        name: a working API
        reads: false
        timeout: 240
        helpers: checks.sh
        run: |
          eventually 90 shows /api/version '"1.0"' || fail "localhost:8080/api/version doesn't reach the API."
          eventually 60 shows /api/health ok || fail "The API can't use the database. Look at its settings, the password and the schema."
          curl -fs -m 30 -o /dev/null -d text=kept-note localhost:8080/api/notes && shows /api/notes kept-note || fail "A new note isn't listed."

health:
  goal: three healthy services that start in order
  points: 10
  needs: [notes]
  expect:
    - compose:
        file:
          services:
            api: { depends_on: { db: { condition: service_healthy } } }
            web: { depends_on: { api: { condition: service_healthy } } }
    - script:
        name: a passing health check in each service
        reads: true
        timeout: 300
        helpers: checks.sh
        run: |
          for service in web api db; do
            container $service
            [ -n "$(inspect '{{if .State.Health}}yes{{end}}')" ] || fail "The service $service has no health check."
            probe || fail "The health check of $service fails."
          done

secret:
  goal: the password only as a secret
  points: 10
  needs: [notes]
  expect:
    - script:
        name: a password that only its file holds
        reads: true
        timeout: 120
        helpers: checks.sh
        run: |
          password=$(cat /root/password)
          for service in web api db; do
            container $service
            ! docker inspect "$id" | grep -q "$password" || fail "docker inspect shows the password of $service."
            granted=$(inspect '{{range .Mounts}}{{println .Source}}{{end}}' | grep -c '/db_password.txt$')
            [ $service != web ] || [ "$granted" = 0 ] || fail "web is given the password, but doesn't need it."
            [ $service = web ] || [ "$granted" != 0 ] || fail "$service doesn't get db_password.txt as a secret."
          done
          # Not over loopback, which the database trusts.
          address=$(inspect '{{range .NetworkSettings.Networks}}{{println .IPAddress}}{{end}}' | head -n 1)
          login() { docker exec -e "PGPASSWORD=$1" "$id" psql -w -h "$address" -U postgres -c 'SELECT 1' > /dev/null 2>&1; }
          login "$password" || fail "The database doesn't accept the password in db_password.txt."
          ! login wrong || fail "The database accepts any password."

small:
  goal: images without build tools
  points: 5
  needs: [build]
  expect:
    - script:
        name: two small images
        reads: true
        timeout: 120
        helpers: checks.sh
        run: |
          for service in web api; do
            files $service
            tool=$(find "$files/" -xdev -path '*/bin/node' -o -path '*/bin/gcc' 2> /dev/null | head -n 1)
            [ -z "$tool" ] || fail "The image of $service contains ${tool#"$files"}."
            size=$(($(docker image inspect -f '{{.Size}}' "$(inspect '{{.Image}}')") / 1000000))
            [ "$size" -lt 250 ] || fail "The image of $service has $size MB."
          done

data:
  goal: notes that outlive their containers
  points: 10
  needs: [notes]
  prepare:
    run: [docker compose down -t 3, docker compose up -d]
  expect:
    - script:
        name: the earlier note
        reads: true
        timeout: 200
        helpers: checks.sh
        run: |
          eventually 120 shows /api/health ok || fail "After down and up, the application doesn't come back."
          shows /api/notes kept-note || fail "After down and up, the note is gone."
          container db
          inspect '{{range .Mounts}}{{println .Type .Destination}}{{end}}' | grep -q '^volume /var/lib/postgresql' || fail "The data isn't in a volume."

report:
  goal: a report on your design
  points: 15
  manual: true
  scheme:
    stages: { text: "It doesn't say what each stage of the Dockerfiles keeps out of the final image.", deduction: 3 }
    order: { text: "It doesn't connect the order of the instructions to the build cache.", deduction: 2 }
    hidden-fault: { text: "It names no fault that the development setup would hide, such as one in the production server's settings.", deduction: 4 }
    loss: { text: "It doesn't say what would still lose the notes, such as a removed volume or a lost disk, with a remedy.", deduction: 3 }
    leak: { text: "It doesn't say who can still read the password, with a remedy.", deduction: 3 }
    untrue: { text: "It describes something that the submitted files don't do.", deduction: 2 }
