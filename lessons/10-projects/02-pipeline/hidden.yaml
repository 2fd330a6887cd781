duplicates:
  goal: A trip that was exported twice counts once
  points: 3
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
          [ "$(grep -vc '^model ' /root/computed)" = 5 ] || fail "The results have a station that no valid trip names."

input:
  goal: The API refuses a bad distance
  points: 3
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
  points: 3
  expect:
    - script:
        name: a prediction from the new model
        reads: false
        timeout: 300
        helpers: checks.sh
        run: |
          field '/predict?km=2' minutes > /dev/null || fail "/predict?km=2 gives no minutes."
          container db
          sql 'UPDATE model SET intercept = 100, slope = 10'
          renewed() { near "$(field '/predict?km=2' minutes)" 120 0.06; }
          eventually 20 renewed || fail "With an intercept of 100 and a slope of 10 in the database, /predict?km=2 doesn't give 120 minutes."

reload:
  goal: Loading again replaces the earlier results
  points: 4
  needs: [load]
  expect:
    - script:
        name: only the new rows
        reads: false
        timeout: 300
        helpers: checks.sh
        run: |
          container db
          sql "INSERT INTO stations VALUES ('closed', 1, 1), ('quay', 1, 1) ON CONFLICT DO NOTHING"
          load quay,9,12.5 zoo,4,30.5 1.5,4.5
          holds "quay,9,12.5 zoo,4,30.5 1.5,4.5"

storage:
  goal: The database's data is in a named volume, and its port is private
  points: 3
  expect:
    - script:
        name: a private database that keeps its data
        reads: true
        helpers: checks.sh
        run: |
          container db
          [ -z "$(docker port "$id")" ] || fail "db publishes a port."
          data=$(sql 'SHOW data_directory')/
          # The deepest mount has the data, and the image declares an anonymous one.
          docker inspect -f '{{range .Mounts}}{{println .Destination .Name}}{{end}}' "$id" | sort |
            awk -v data="$data" 'index(data, $1 "/") == 1 { name = $2 } END { print name }' | grep -vE '^[0-9a-f]{64}$' | grep -q . ||
            fail "$data isn't in a named volume."
