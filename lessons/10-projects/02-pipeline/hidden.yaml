duplicates:
  goal: A trip that was exported twice counts once
  points: 4
  needs: [job]
  expect:
    - script: { name: a station with duplicates, reads: true, helpers: checks.sh, run: agrees university 0.06 }

invalid:
  goal: Invalid rows are left out
  points: 4
  needs: [job]
  expect:
    - script:
        name: a station with invalid rows
        reads: true
        helpers: checks.sh
        run: |
          agrees market 0.06 || exit
          [ "$(stored | grep -vc '^model ')" = 5 ] || fail "Cassandra has a station that no valid trip names."

input:
  goal: The API refuses a bad distance
  points: 4
  needs: [job]
  expect:
    - script:
        name: the status 400
        reads: true
        timeout: 200
        helpers: checks.sh
        run: |
          for query in '' '?km=far' '?km=0' '?km=-2'; do
            [ "$(status "localhost:8000/predict$query")" = 400 ] || fail "/predict$query doesn't get the status 400."
          done

fresh:
  goal: The API uses a new model without a restart
  points: 4
  needs: [job]
  expect:
    - script:
        name: a prediction from the new model
        reads: false
        timeout: 300
        helpers: checks.sh
        run: |
          field '/predict?km=2' minutes > /dev/null || fail "/predict?km=2 gives no minutes."
          cql "UPDATE bikes.model SET intercept = 100, slope = 10 WHERE name = 'minutes'" || fail "The model's row can't be changed."
          renewed() { near "$(field '/predict?km=2' minutes)" 120 0.06; }
          eventually 20 renewed || fail "The model in Cassandra has changed, but the API still predicts with the old one."

storage:
  goal: Cassandra's data is in a named volume, and its port is private
  points: 4
  needs: [start]
  expect:
    - script:
        name: a private database that keeps its data
        reads: true
        helpers: checks.sh
        run: |
          container cassandra
          [ -z "$(docker port "$id")" ] || fail "cassandra publishes a port."
          docker inspect -f '{{range .Mounts}}{{println .Destination .Name}}{{end}}' "$id" | grep -E '^/var/lib/cassandra/? .' | grep -qvE ' [0-9a-f]{64}$' ||
            fail "/var/lib/cassandra isn't a named volume."
