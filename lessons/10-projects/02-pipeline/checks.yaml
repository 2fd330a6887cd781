start:
  goal: services that build and start
  points: 5
  prepare:
    files: { /root/trips.awk: trips.awk, /root/checks.sh: checks.sh }
    run:
      - mkdir -p data && cp /srv/given/schema.cql . && awk -v seed="$(date +%s)" -f /root/trips.awk | tee /root/trips.csv > data/trips.csv
      - touch .env && sed -i /^JUPYTER_TOKEN/d .env && printf '\nJUPYTER_TOKEN=%s\n' "$(tr -d - < /proc/sys/kernel/random/uuid | tee /root/token)" >> .env
      - docker compose build job
      - docker compose create --build
      - . /root/checks.sh; begin up 'docker compose up -d'
      - . /root/checks.sh; await_services
      - . /root/checks.sh; await_services
      - . /root/checks.sh; await_services
  expect:
    - script:
        name: services that start
        reads: true
        helpers: checks.sh
        run: |
          [ ! -e /root/faulty ] || fail "$(cat /root/faulty) accepts connections, but its health check fails."
          succeeded up "docker compose up -d"
    - compose: { services: { master: { health: healthy }, worker: {}, cassandra: { health: healthy }, notebook: {}, api: {} } }

cluster:
  goal: a worker that the master knows
  points: 10
  needs: [start]
  expect:
    - script:
        name: a live worker
        reads: true
        timeout: 300
        helpers: checks.sh
        run: |
          joined() { master | grep -q '"aliveworkers":[1-9]'; }
          eventually 150 joined || { docker compose logs --tail 8 worker; fail "The master's page on port 8080 lists no live worker."; }

notebook:
  goal: JupyterLab behind a token
  points: 10
  needs: [start]
  expect:
    - script:
        name: a notebook server that can reach the cluster and the database
        reads: true
        timeout: 300
        helpers: checks.sh
        run: |
          eventually 120 curl -fs -m 30 -o /dev/null localhost:8888/api || fail "Jupyter doesn't respond on port 8888."
          [ "$(status localhost:8888/api/contents)" != 200 ] || fail "Jupyter lets anybody in, without a token."
          [ "$(status -H "Authorization: token $(cat /root/token)" localhost:8888/api/contents)" = 200 ] || fail "Jupyter doesn't accept the JUPYTER_TOKEN from .env."
          container notebook
          docker exec "$id" python3 -c '
          import importlib.util, socket, sys
          for name in ("pyspark", "cassandra"):
              importlib.util.find_spec(name) or sys.exit(f"There is no module {name}.")
          for address in (("master", 7077), ("cassandra", 9042)):
              socket.create_connection(address, 60)
          ' 2>&1 || fail "Python in the service notebook lacks a module, or can't reach master:7077 and cassandra:9042."

job:
  goal: a job that fills the table of stations
  points: 15
  needs: [cluster]
  prepare:
    run:
      - . /root/checks.sh; begin job 'docker compose run --rm -T job'
      - . /root/checks.sh; eventually 540 test -s /root/job.status || true
      - . /root/checks.sh; eventually 540 test -s /root/job.status || true
  expect:
    - script:
        name: the figures of three stations
        reads: true
        timeout: 300
        helpers: checks.sh
        run: |
          succeeded job "docker compose run --rm job"
          agrees harbour 0.06 && agrees museum 0.06 && agrees park 0.06

distributed:
  goal: a job that ran on the cluster
  points: 5
  needs: [job]
  expect:
    - script:
        name: a finished application at the master
        reads: true
        timeout: 200
        helpers: checks.sh
        run: |
          finished() { master | grep -q '"completedapps":\[{'; }
          eventually 20 finished || fail "The master has seen no application. Did the job run in local mode?"

model:
  goal: a line that fits the trips
  points: 10
  needs: [job]
  expect:
    - script: { name: the model's two numbers, reads: true, timeout: 300, helpers: checks.sh, run: agrees model 0.4 }

api:
  goal: figures and predictions on port 8000
  points: 10
  needs: [job]
  expect:
    - script:
        name: an API that serves what Cassandra holds
        reads: true
        timeout: 300
        helpers: checks.sh
        run: |
          trips=$(eventually 60 field /stations/park trips) || { docker compose logs --tail 8 api; fail "localhost:8000/stations/park gives no number of trips."; }
          set -- $(stored | grep '^park ')
          near "$trips" "$2" 0 && near "$(field /stations/park mean_minutes)" "$3" 0.06 || fail "/stations/park doesn't show Cassandra's figures, $2 and $3."
          [ "$(status localhost:8000/stations/nowhere)" = 404 ] || fail "An unknown station doesn't get the status 404."
          wanted=$(stored | awk '$1 == "model" { print $2 + $3 * 6.5 }' | grep .) || fail "Cassandra has no model to predict with."
          near "$(field '/predict?km=6.5' minutes)" "$wanted" 0.06 || fail "/predict?km=6.5 doesn't give the model's $wanted minutes."

report:
  goal: a report, and the job's code
  points: 15
  manual: true
