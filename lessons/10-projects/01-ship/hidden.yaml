user:
  goal: The API doesn't run as root
  points: 3
  needs: [build]
  expect:
    - script:
        name: an ordinary user
        reads: true
        helpers: checks.sh
        run: |
          files api
          [ "$(stat -c %u "${files%/root}")" != 0 ] || fail "The main process of api runs as root."

ports:
  goal: Only the front end is published
  points: 3
  needs: [build]
  expect:
    - script:
        name: no published port but that of web
        reads: true
        helpers: checks.sh
        run: |
          for service in api db; do
            container $service
            [ -z "$(docker port "$id")" ] && [ "$(inspect '{{.HostConfig.NetworkMode}}')" != host ] || fail "In production, $service can be reached from outside."
          done

server:
  goal: The API uses a production server
  points: 3
  needs: [notes]
  expect:
    - script:
        name: no development server
        reads: true
        helpers: checks.sh
        run: |
          container api
          ! docker logs "$id" 2>&1 | grep -q 'This is a development server' || fail "In production, api runs Flask's development server."

layers:
  goal: No image contains the password
  points: 3
  needs: [build]
  expect:
    - script:
        name: images without the password
        reads: true
        timeout: 240
        helpers: checks.sh
        run: |
          password=$(cat /root/password)
          for service in web api db; do
            container $service
            image=$(inspect '{{.Image}}')
            layers=$(docker image inspect -f '{{.GraphDriver.Data.UpperDir}}:{{.GraphDriver.Data.LowerDir}}' "$image" | tr : '\n' | grep ^/)
            { docker history --no-trunc "$image"; find $layers -type f -newer /tmp/began -size -20k -exec grep -h "$password" {} +; } |
              grep -q "$password" && fail "A layer of the image of $service contains the password."
          done
          true

honest:
  goal: The API's health check notices a missing database
  points: 3
  needs: [notes]
  expect:
    - script:
        name: a health check that can fail
        reads: false
        timeout: 240
        helpers: checks.sh
        run: |
          container db
          docker stop -t 3 "$id" > /dev/null
          container api
          ! probe || fail "api has no health check that fails while the database is stopped."
