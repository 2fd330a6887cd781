form:
  goal: a swarm of one manager and two workers
  points: 2
  questions:
    worker:
      ask: "node2 is in the swarm now. What does `docker node ls` show there?"
      choices: ["All nodes", "Only node2", "An error"]
  expect:
    - node: { ready: 3, managers: 1 }
    - answer:
        question: worker
        accept: "An error"
        explain: "Only managers store the state of the swarm. A worker knows its own tasks, and cannot list nodes or services."
  observe:
    manager: { prints: "is now a manager" }
    joined: { prints: "joined a swarm as a worker" }
    refused: { prints: "not a swarm manager", proves: { worker: "An error" } }
    nodes:
      first: ['#: on node3: docker swarm join --token "$(cat token)" 10.9.0.1:2377']
      prints: ["node1 ... Ready ... Leader", "node2 ... Ready", "node3 ... Ready"]
      within: 60
  hints:
    - "Each host joins by itself, so the command must run on that host."
    - "Open the terminal of node3, and type the command that node2 ran."
    - |
      After the commands of the text:

      ```bash run on=node3
      docker swarm join --token "$(cat token)" 10.9.0.1:2377
      ```

      For the question: a worker responds with an error.

service:
  goal: a service timetable on port 8000 of the swarm
  points: 2
  needs: [form]
  questions:
    mesh:
      ask: "You ask all three nodes on port 8000. Which of them respond with the timetable?"
      choices: ["Only the node with the task", "Only the manager", "All three"]
  expect:
    - service: { name: timetable, image: busybox, publishes: { 8000: 80 }, within: 90 }
    - answer:
        question: mesh
        accept: "All three"
        explain: "A service publishes its port on the whole swarm. Count the lines that the loop prints, and compare the names in them."
  observe:
    one-task: { prints: "timetable.1 ... Running ... Running", within: 90 }
    mesh: { prints: "Next ferry 14:30, says node", lacks: "curl: (", within: 60, proves: { mesh: "All three" } }
  hints:
    - "Create the service on the manager, node1, and wait for its task."
    - "`docker service ps timetable` names the node with the task. The loop asks all three nodes: how many respond?"
    - "Run the commands of the text from top to bottom. All three nodes respond, with the page of the same task."

scale:
  goal: three running tasks of timetable
  points: 1
  needs: [service]
  expect:
    - service: { name: timetable, replicas: 3, within: 90 }
  wrong:
    - name: used the option of Compose
      run: ["docker service update -d --scale 3 timetable"]
      code: service.wrong-replicas
  accepts:
    - name: updated the number of replicas
      run: ["docker service update -d --replicas 3 timetable"]
  observe:
    three: { run: docker service ls, prints: "timetable ... 3/3" }
    balanced: { prints: ["says node1", "says node2", "says node3"], within: 60 }
  hints:
    - "Do not start containers. Change the number that the service asks for."
    - "`docker service scale` takes `NAME=NUMBER`."
    - |
      ```bash run
      docker service scale -d timetable=3
      ```

heal:
  goal: kill a container, and get three running tasks again
  points: 2
  needs: [scale]
  questions:
    killed:
      ask: "You kill one of the three containers. What does the swarm do?"
      choices: ["It continues with two", "It restarts that container", "It starts a new container"]
  expect:
    - script:
        name: a task of timetable that has exited
        reads: true
        run: |
          docker service ps --format '{{.CurrentState}}' timetable | grep -qE '^(Failed|Complete)' ||
              { echo "No task of timetable has exited yet. Kill one of its containers, on the node where it runs."; exit 1; }
    - service: { name: timetable, replicas: 3, within: 90 }
    - answer:
        question: killed
        accept: "It starts a new container"
        explain: "The service still asks for three tasks. In `docker service ps timetable`, compare the ID of the failed task with that of the task above it."
  why:
    service.failing: "A task has exited, and its replacement is not running yet. Repeat `docker service ps timetable` until it is."
  wrong:
    - name: only answered the question
      run: ["#: answer killed = It starts a new container"]
      code: script.failed
  observe:
    replaced:
      prints: ["Shutdown ... Failed", "timetable.1 ... Running ... Running", "timetable.2 ... Running ... Running", "timetable.3 ... Running ... Running"]
      within: 90
    four-tasks:
      run: docker service ps -q timetable | wc -l | sed 's/$/ tasks/'
      prints: "4 tasks"
      proves: { killed: "It starts a new container" }
  hints:
    - "Kill the container with plain Docker, then watch the tasks of the service."
    - "`docker ps` shows the container of this node. `docker service ps timetable` shows the tasks of all nodes, also the failed ones."
    - |
      ```bash run
      docker kill $(docker ps -q --filter name=timetable)
      ```

      For the question: a new task, with a new container.

place:
  goal: tickets runs on node3, because of a label
  points: 3
  needs: [heal]
  expect:
    - node: { name: node3, labels: { device: printer } }
    - service: { name: tickets, constraint: true, only-on: [node3], within: 90 }
    - script:
        name: a constraint of tickets that asks for the label
        reads: true
        run: |
          constraints=$(docker service inspect -f '{{json .Spec.TaskTemplate.Placement}}' tickets 2>/dev/null) ||
              { echo "There is no service tickets yet. Create it as the text shows."; exit 1; }
          echo "$constraints" | grep -Eq '"node.labels.device *== *printer"' ||
              { echo "tickets does not have the constraint node.labels.device==printer, so the label does not decide where it runs. Remove the service, and create it as the text shows."; exit 1; }
  wrong:
    - name: labelled the wrong node
      run: ["docker node update --label-add device=printer node2"]
      code: node.wrong-label
      undo: ["docker node update --label-rm device node2"]
    - name: set the label, but placed the service by host name
      run:
        - "docker node update --label-add device=printer node3"
        - "docker service create -d --name tickets --constraint node.hostname==node3 --no-resolve-image --stop-grace-period 1s busybox sleep 365d"
      code: script.failed
      undo: ["docker service rm tickets", "docker node update --label-rm device node3"]
  observe:
    pending: { prints: ["Pending", "no suitable node"], within: 30 }
    placed: { prints: "tickets.1 ... node3 ... Running ... Running" }
  hints:
    - "The constraint asks for a label that no node has."
    - "`docker node update` has the option `--label-add KEY=VALUE`. Run it on the manager, and name the node last."
    - |
      ```bash run
      docker node update --label-add device=printer node3
      ```
