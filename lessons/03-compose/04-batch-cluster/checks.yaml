cluster:
  goal: start the master and one worker
  points: 1
  expect:
    - compose: { services: { master: { state: running, publishes: { 8080: 8080 } }, worker: { state: running } } }
    - script:
        name: a worker on the master's list
        reads: true
        run: |
          timeout 8 sh -c 'until curl -s localhost:8080 | grep -q ": alive"; do sleep 1; done' ||
            { echo "No worker has registered with the master yet. Wait a few seconds; the log of worker says whom it asks."; exit 1; }
  accepts:
    - name: by the names of the services
      run: ["docker compose up --detach master worker", "until curl -s localhost:8080 | grep alive; do sleep 1; done"]
  observe:
    registered:
      run: curl -s localhost:8080
      prints: "<li>worker: alive"
      within: 30
  hints:
    - "The file describes both. One command starts them."
    - "`docker compose up -d`, then open port 8080 and wait until a worker is on the list."
    - |
      ```bash run
      docker compose up -d
      ```

two:
  goal: run two workers that the master can tell apart
  points: 3
  needs: [cluster]
  questions:
    names:
      ask: "Two workers ran, but the master knew only one. Why?"
      choices:
        - "The second one was too slow"
        - "Both said that they are called worker"
        - "The master accepts only one worker"
        - "Only one of them was in the network"
  expect:
    - compose: { services: { master: {}, worker: { replicas: 2 } } }
    - script:
        name: two workers with names of their own on the master's list
        reads: true
        run: |
          workers=$(docker ps -q -f label=com.docker.compose.project=museum -f label=com.docker.compose.service=worker)
          names=$(docker inspect -f '{{.Config.Hostname}}' $workers 2>/dev/null | sort -u)
          [ "$(echo "$names" | wc -l)" -ge 2 ] || { echo "There are no two workers with different host names. Which line of compose.yaml gives them theirs?"; exit 1; }
          for name in $names; do
            timeout 8 sh -c 'until curl -s localhost:8080 | grep -qF "<li>$0: alive"; do sleep 1; done' "$name" ||
              { echo "The master has not heard from the worker $name. Give it a few seconds."; exit 1; }
          done
    - answer:
        question: names
        accept: "Both said that they are called worker"
        explain: "worker.sh tells the master its host name. Look at the service worker in compose.yaml: what is each of its containers called?"
  wrong:
    - name: only container_name removed
      run: ["#: save one-name.yaml as compose.yaml", "docker compose up -d --scale worker=2"]
      code: script.failed
    - name: another host name, again the same for both
      run: ["sed -i 's/hostname: worker/hostname: worker-2/' compose.yaml", "docker compose up -d --scale worker=2"]
      code: script.failed
  observe:
    refused:
      prints: "container name"
    two-containers:
      first: ["#: save one-name.yaml as compose.yaml"]
      prints: ["museum-worker-1 ... Up", "museum-worker-2 ... Up"]
    one-name:
      prints: "1 <li>worker: alive"
      within: 30
  hints:
    - "Two lines in the service worker give it a name. Names have to be unique."
    - "`container_name` stops Compose from making two containers; hostname makes both introduce themselves under one name. Remove both, save, and scale again."
    - |
      Remove the lines `container_name: worker` and `hostname: worker`, and save. Then:

      ```bash run
      docker compose up -d --scale worker=2
      ```

notebook:
  goal: add the notebook, and count the words
  points: 2
  needs: [two]
  questions:
    the:
      ask: "How often does the diary say \"the\"?"
  expect:
    - compose: { services: { notebook: { publishes: { 8900: 8900 } }, worker: {} } }
    - http: { port: 8900, path: /, contains: "113 words", wait: 5 }
    - http: { port: 8080, path: /cgi-bin/master/result, contains: "24 the", wanted: the result of the job }
    - answer:
        question: the
        number: 24
        explain: "The output of the job, and the notebook's page, list the most frequent words with their numbers."
  why:
    http.refused: "A page does not respond. The master must be running on port 8080, and the notebook on port 8900."
    http.wrong-text: "The cluster has not finished the job yet. Run `/srv/wordcount.sh` with `sh` in the running container of notebook. If it prints errors, look at MASTER."
  wrong:
    - name: a result that the cluster did not compute
      run:
        - "#: save compose.yaml"
        - "docker compose up -d --scale worker=2"
        - "docker exec museum-notebook-1 sh -c 'echo 113 words > /tmp/result'"
        - "#: answer the = 24"
      code: http.wrong-text
  accepts:
    - name: in an override file, with one worker and docker exec
      run:
        - "#: save two.yaml as compose.yaml"
        - "#: save override.yaml as compose.override.yaml"
        - "docker compose up -d"
        - "docker exec museum-notebook-1 sh /srv/wordcount.sh"
        - "#: answer the = 24 times"
  observe:
    result:
      run: curl -s localhost:8900
      prints: ["113 words", "24 the"]
      proves: { the: 24 }
    old-name:
      run: curl -s localhost:8080
      prints: "<li>worker: lost"
      within: 30
  hints:
    - "A third service, much like worker, with a published port like master. Then apply the file, then run the job."
    - "The service needs `image`, `command`, `environment`, `ports` and `volumes`. It goes above the last `volumes:` of the file. `docker compose exec` runs a command in a service's container."
    - |
      Paste this above the last `volumes:`, and save:

      ```yaml copy
        notebook:
          image: busybox:1.37
          init: true
          command: sh /srv/notebook.sh
          environment:
            MASTER: "master:8080"
          ports:
            - "8900:8900"
          volumes:
            - ./notebook:/srv:ro
          depends_on:
            - master
      ```

      Then:

      ```bash run
      docker compose up -d --scale worker=2
      docker compose exec notebook sh /srv/wordcount.sh
      ```

      For the question: the first line of the list.

more:
  goal: compute how fast four workers can be, and measure it
  points: 2
  needs: [notebook]
  questions:
    four:
      ask: "Eight tasks, two seconds each, four workers. How many seconds does the work take at least?"
  expect:
    - compose: { services: { worker: { replicas: 4 } } }
    - exec: { argv: [sh, -c, "curl -s localhost:8080/cgi-bin/master/log | grep -o 'done by [0-9a-f]*' | sort -u | wc -l"], stdout: "^[3-9]", wanted: a job that at least three workers have shared, reads: true }
    - answer:
        question: four
        accept: ["four", "four seconds"]
        number: 4
        explain: "Four workers do four tasks at the same time. How many rounds is that?"
  why:
    exec.wrong-output: "Four workers run, but the last job was not shared by them. Run it again: `docker compose exec notebook sh /srv/wordcount.sh`"
  wrong:
    - name: scaled, but not measured
      run: ["docker compose up -d --scale worker=4", "#: answer four = 4"]
      code: exec.wrong-output
  observe:
    measured:
      prints: ["done after ... seconds", "113 words"]
      lacks: ["after 0 seconds", "after 1 seconds", "after 2 seconds", "after 3 seconds"]
      proves: { four: 4 }
  hints:
    - "Scale the workers, then run the job once more."
    - "`--scale worker=4`. Eight tasks for four workers are two rounds."
    - |
      ```bash run
      docker compose up -d --scale worker=4
      docker compose exec notebook sh /srv/wordcount.sh
      ```

      For the question: two rounds of two seconds.

lost:
  goal: kill a worker in the middle of its task, and get the right result all the same
  points: 3
  needs: [more]
  questions:
    task:
      ask: "A worker dies while it has a task. What becomes of the task?"
      choices:
        - "It is lost, and the result is too small"
        - "The master gives it to another worker after a while"
        - "The notebook has to be started again"
        - "The dead worker finishes it later"
  expect:
    - event: { type: container, action: die, attributes: { com.docker.compose.service: worker } }
    - http: { port: 8080, path: /cgi-bin/master/log, contains: "went back" }
    - http: { port: 8900, path: /, contains: "113 words" }
    - exec: { argv: [curl, -s, "localhost:8080/cgi-bin/master/open"], stdout: "^0", wanted: a master without open tasks, reads: true }
    - answer:
        question: task
        accept: "The master gives it to another worker after a while"
        explain: "Watch the log on the master's page: after fifteen seconds it says what the master did with the task."
  why:
    event.never: &not-yet "No worker has been killed yet. Start the job in the background, and run `docker kill` with the name of a worker that has a task."
    event.earlier: *not-yet
    event.other: *not-yet
    http.wrong-text: "No task went back to the master. The worker that you killed had none at that moment, or the fifteen seconds are not over. If the page says so for long, start the job again and kill a worker while the page says that it is working."
    exec.wrong-output: "The job is not finished yet. Wait until the master's page says that no task is waiting or with a worker."
  wrong:
    - name: an idle worker killed
      run: ["docker kill $(docker compose ps -q worker | head -n 1)", "#: answer task = The master gives it to another worker after a while"]
      code: http.wrong-text
      undo: ["docker compose up -d --scale worker=4"]
  observe:
    went-back:
      prints: ["0 waiting, 0 with a worker, 8 done", "went back"]
      within: 120
      proves: { task: "The master gives it to another worker after a while" }
    same-result:
      run: "curl -s localhost:8080/cgi-bin/master/result | awk '{ sum += $1 } END { print sum, \"words\" }'"
      prints: 113 words
  hints:
    - "Start the job with `-d`, so that your terminal is free, and kill a worker that has a task."
    - "The loop in the text does it. Then wait: the master needs fifteen seconds before it takes a task back."
    - "Run the loop from the text, and wait until the log says \"went back\" and no task is open."

keep:
  goal: see the results outlive the cluster, then remove everything
  points: 1
  needs: [lost]
  open: graph
  questions:
    started:
      ask: "Which containers does `docker compose up -d master` start?"
      choices: ["all of the project", "master only", "master and one worker", "none"]
  expect:
    - command: { ran: "docker compose up master" }
    - compose: { down: true, volumes: [] }
    - answer:
        question: started
        accept: "master only"
        explain: "With the name of a service, up starts that service and what it depends on. Does master have a depends_on?"
  wrong:
    - name: the volume left behind
      run: ["docker compose down -t 1", "docker compose up master -d", "docker compose down -t 1", "#: answer started = master only"]
      code: compose.leftover-volume
  observe:
    results:
      prints: ["museum-master-1 ... Up", "24 the", "10 day", "5 and", "5 on", "5 wind"]
      lacks: [museum-worker, museum-notebook]
      within: 30
      proves: { started: master only }
  hints:
    - "First down, then up with the name of one service; then look at the result; then down with the volumes."
    - "`docker compose up -d master` starts one service. `--volumes` removes the volumes too."
    - |
      ```bash run
      docker compose down -t 1
      docker compose up -d master
      docker compose down -t 1 --volumes
      ```

      For the question: master depends on nothing.
