departures:
  goal: the board answers on port {{port}} of the swarm
  points: 2
  expect:
    - service: { name: station_departures, within: 90 }
    - script:
        name: the departure board on port {{port}}
        reads: true
        timeout: 120
        run: |
          docker service inspect station_departures | grep -q '"PublishedPort": {{port}}' ||
            { echo "station_departures does not publish port {{port}}."; exit 1; }
          curl -fs -m 4 --retry 15 --retry-delay 2 --retry-all-errors http://10.9.0.1:{{port}}/ | grep -q 'Departures: line {{line}}' ||
            { echo "Port {{port}} does not show the board of line {{line}}."; exit 1; }
  wrong:
    - name: changed the file, and did not deploy it
      run: ["sed -i 's/8000:80/{{port}}:{{app-port}}/' station.yaml"]
      code: script.failed
  hints:
    - "Follow a request: to a port of the swarm, and from there to a port in the task."
    - "`docker service ls` shows what is published. The service's command shows where it listens."
    - "Both numbers of the published port are wrong."

announcer:
  goal: station_announcer runs on node1, with its radio key from a secret
  points: 2
  expect:
    - script:
        name: the radio key, from a secret
        reads: false
        timeout: 120
        run: |
          docker service inspect station_announcer | grep -q SecretName || { echo "The service station_announcer has no secret."; exit 1; }
          for try in $(seq 25); do
            id=$(docker ps -q --filter name=station_announcer | head -n 1)
            [ -z "$id" ] || ! key=$(docker exec "$id" cat /run/secrets/radio_key 2>/dev/null) || break
            sleep 2
          done
          [ -n "$key" ] || { echo "No task of station_announcer runs on node1 and has the file that its command reads."; exit 1; }
          [ "$key" = 'radio-{{key}}' ] || { echo "The secret of the running task is not the radio key."; exit 1; }
  wrong:
    - name: created the secret, and gave it to no service
      run: ["printf radio-{{key}} | docker secret create radio_key -"]
      code: script.failed
      undo: ["docker secret rm radio_key"]
  hints:
    - "A task that has exited still has a log."
    - "The command reads a file below /run/secrets. What puts files there?"
    - "Create a secret with the key, and give it to the service under the name of that file."

planner:
  goal: station_planner runs on node2, because of its constraint
  points: 2
  expect:
    - node: { name: node2, labels: { room: "{{room}}" }, availability: active }
    - service: { name: station_planner, constraint: true, only-on: [node2], within: 90 }
  why:
    node.wrong-label: "The swarm does not know that node2 stands in room {{room}}."
    node.wrong-availability: "node2 takes no tasks."
  wrong:
    - name: labelled the node, and left it drained
      run: ["docker node update --label-add room={{room}} node2"]
      code: node.wrong-availability
  hints:
    - "The swarm says why it finds no node for a task."
    - "Read the whole error with `docker service ps --no-trunc`, and compare it with `docker node ls`."
    - "node2 lacks a label, and it is not available for tasks."
