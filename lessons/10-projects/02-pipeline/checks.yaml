services:
  goal: two services, and two jobs that up doesn't start
  points: 5
  prepare:
    files: { /root/trips.awk: trips.awk, /root/checks.sh: checks.sh }
    run:
      - mkdir -p data && cp /srv/given/schema.sql . && awk -v seed="$(date +%s)" -f /root/trips.awk | tee /root/trips.csv > data/trips.csv
      - rm -rf results && mkdir -m 777 results
  expect:
    - script:
        name: the services with and without a profile
        reads: true
        helpers: checks.sh
        run: |
          all=$(docker compose --profile '*' config --services) || fail "Compose can't read compose.yaml."
          for service in job load db api; do
            echo "$all" | grep -qx $service || fail "There is no service $service."
          done
          started=$(docker compose config --services | grep -xE 'job|load|db|api' | sort | xargs)
          [ "$started" = "api db" ] || fail "docker compose up should start api and db, but would start: $started"

job:
  goal: a job that writes its results
  points: 5
  prepare:
    run:
      - . /root/checks.sh; begin job 'docker compose run --rm -T job'
      - . /root/checks.sh; eventually 540 test -s /root/job.status || true
      - . /root/checks.sh; eventually 540 test -s /root/job.status || true
      # The test of load replaces the folder.
      - . /root/checks.sh; { rows results/stations; rows results/model | sed 's/^/model /'; } > /root/computed
  expect:
    - script:
        name: two folders of CSV files
        reads: true
        helpers: checks.sh
        run: |
          succeeded job "docker compose run --rm job"
          headed results/stations name,trips,mean_minutes
          headed results/model intercept,slope

stations:
  goal: the trips and the mean duration of each station
  points: 15
  needs: [job]
  expect:
    - script:
        name: the figures of three stations
        reads: true
        helpers: checks.sh
        run: agrees harbour 0.06 && agrees museum 0.06 && agrees park 0.06

model:
  goal: a line that fits the trips
  points: 10
  needs: [job]
  expect:
    - script: { name: the model's two numbers, reads: true, helpers: checks.sh, run: agrees model 0.4 }

database:
  goal: a healthy database with the two tables
  points: 10
  prepare:
    run: [docker compose up -d db]
  expect:
    - script:
        name: the tables, and a health check that passes
        reads: true
        timeout: 300
        helpers: checks.sh
        run: |
          container db
          eventually 180 listening || { docker logs --tail 8 "$id"; fail "The database doesn't accept connections."; }
          sql 'SELECT FROM stations, model' 2>&1 || fail "The database lacks the tables of schema.sql."
          [ -n "$(docker inspect -f '{{if .State.Health}}yes{{end}}' "$id")" ] || fail "db has no health check."
          probe "$id" || fail "The health check of db fails."

load:
  goal: results that reach the database
  points: 10
  expect:
    - script:
        name: the rows of every CSV file
        reads: false
        timeout: 300
        helpers: checks.sh
        run: |
          ensure_tables
          sql 'TRUNCATE stations, model'
          load "quay,$$,11.5" "old town,7,20.5" 2.5,3.5
          holds "old town,7,20.5 quay,$$,11.5 2.5,3.5"

api:
  goal: figures and predictions on port 8000
  points: 10
  prepare:
    run: [docker compose build api]
  expect:
    - script:
        name: an API that serves what the database holds
        reads: false
        timeout: 300
        helpers: checks.sh
        run: |
          ensure_tables
          sql "TRUNCATE stations, model; INSERT INTO stations VALUES ('park', $$, 17.5); INSERT INTO model VALUES (3, 4)"
          docker compose up -d --no-deps api > /root/api.log 2>&1 || { tail -n 8 /root/api.log; fail "docker compose up -d api fails."; }
          shows() { near "$(field /stations/park trips)" $$ 0; }
          eventually 90 shows || { docker compose logs --tail 8 api; fail "localhost:8000/stations/park doesn't give the database's $$ trips."; }
          near "$(field /stations/park mean_minutes)" 17.5 0.06 || fail "/stations/park doesn't give the database's 17.5 minutes."
          [ "$(status localhost:8000/stations/nowhere)" = 404 ] || fail "An unknown station doesn't get the status 404."
          predicts() { near "$(field '/predict?km=6.5' minutes)" 29 0.06; }
          eventually 20 predicts || fail "With an intercept of 3 and a slope of 4, /predict?km=6.5 doesn't give 29 minutes."

report:
  goal: a report, and the job's code
  points: 15
  manual: true
  scheme:
    no-dataframes: { text: "The job cleans or aggregates the trips in plain Python, and not with DataFrames.", deduction: 6 }
    roles: { text: "It doesn't say correctly what runs in the driver and what in the executors.", deduction: 2 }
    shuffles: { text: "It doesn't name both shuffles: for the duplicates, and for the groups.", deduction: 2 }
    mixture: { text: "It doesn't explain how one transaction, or a switch of tables, keeps old and new results apart.", deduction: 3 }
    trust: { text: "It names no limit of the model, such as distances outside the data or conditions that have changed.", deduction: 2 }
