net:
  goal: define the subnet 172.28.0.0/16, and start seed-1 with its fixed address
  points: 2
  questions:
    refused:
      ask: "Why did the first start fail?"
      choices:
        - "The address 172.28.1.2 is in use"
        - "The network has no range that contains it"
        - "busybox cannot have a fixed address"
        - "The network cassandra did not exist"
  expect:
    - compose: { services: { seed-1: { addresses: { cassandra: 172.28.1.2 } } } }
    - network: { name: weather_cassandra, subnet: 172.28.0.0/16 }
    - answer:
        question: refused
        accept: "The network has no range that contains it"
        explain: "Read the last line of the failed start: it speaks of subnets. Which one had the file configured then?"
  why:
    network.wrong-subnet: "The network weather_cassandra has another subnet. Write ipam with subnet: 172.28.0.0/16 into compose.yaml, then run `docker compose down` and `docker compose up -d`."
  wrong:
    - name: the fixed address deleted
      run: ["#: save no-address.yaml as compose.yaml", "docker compose up -d"]
      code: compose.wrong-address
      undo: ["docker rm -f weather-seed-1-1"]
  observe:
    no-subnet:
      prints: only when connecting to networks with user configured subnets
      proves: { refused: "The network has no range that contains it" }
    subnet:
      first: ["#: save net.yaml as compose.yaml"]
      prints: ['"Subnet": "172.28.0.0/16"', '"IPv4Address": "172.28.1.2/16"']
  hints:
    - "The file names the network but not its subnet."
    - "Below `cassandra:` at the end of the file comes `ipam:`, below it `config:`, and in its list `- subnet: 172.28.0.0/16`. Then down, and up again."
    - |
      Paste the listing over the last two lines of the file. Then:

      ```bash run
      docker compose down
      docker compose up -d
      ```

      For the question: the last line of the error.

ring:
  goal: run three seeds with the addresses 172.28.1.2, .3 and .4
  points: 2
  needs: [net]
  open: graph
  expect:
    - compose:
        services:
          seed-1: { addresses: { cassandra: 172.28.1.2 } }
          seed-2: { addresses: { cassandra: 172.28.1.3 } }
          seed-3: { addresses: { cassandra: 172.28.1.4 } }
    - script:
        name: all three seeds in the list of seed-2
        in: weather-seed-2-1
        reads: true
        run: |
          [ "$(hostname -i)" = 172.28.1.3 ] || { echo "seed-2 does not have the address 172.28.1.3."; exit 1; }
          timeout 12 sh -c 'until [ "$(grep -c ^UN /tmp/ring)" = 3 ]; do sleep 1; done' 2>/dev/null
          cat /tmp/ring
          for node in "2  seed-1" "3  seed-2" "4  seed-3"; do
            grep -qx "UN  172.28.1.$node" /tmp/ring ||
              { echo "seed-2 does not see ${node##* } at 172.28.1.${node%% *}. Give it a few seconds; if it stays so, compare the host names and SEEDS of the three services."; exit 1; }
          done
  why:
    compose.no-service: "compose.yaml needs three services: seed-1, seed-2 and seed-3."
  wrong:
    - name: an address left to Docker
      run: ["#: save unfixed.yaml as compose.yaml", "docker compose up -d"]
      code: compose.wrong-address
  accepts:
    - name: with extends
      run:
        - "#: save extends.yaml as compose.yaml"
        - "docker compose up -d"
        - >-
          docker exec weather-seed-2-1 sh -c 'until [ "$(grep -c "^UN" /tmp/ring)" = 3 ]; do sleep 1; done'
  observe:
    complete:
      prints: ["UN 172.28.1.2 seed-1", "UN 172.28.1.3 seed-2", "UN 172.28.1.4 seed-3"]
  hints:
    - "Two more services like the first, each with a name and an address of its own."
    - "Copy the whole service `seed-1` twice. In each copy change the service's name, `hostname` and `ipv4_address`. Then apply the file."
    - |
      ```yaml save=compose.yaml
      name: weather

      x-node: &node
        image: busybox:1.37
        init: true
        command: sh /srv/node.sh
        environment:
          SEEDS: 172.28.1.2,172.28.1.3,172.28.1.4
        volumes:
          - ./ring:/srv:ro

      services:
        seed-1:
          <<: *node
          hostname: seed-1
          networks:
            cassandra:
              ipv4_address: 172.28.1.2

        seed-2:
          <<: *node
          hostname: seed-2
          networks:
            cassandra:
              ipv4_address: 172.28.1.3

        seed-3:
          <<: *node
          hostname: seed-3
          networks:
            cassandra:
              ipv4_address: 172.28.1.4

      networks:
        cassandra:
          ipam:
            config:
              - subnet: 172.28.0.0/16
      ```

      ```bash run
      docker compose up -d
      ```

scale:
  goal: try to scale a node with a fixed address, then go back to one
  points: 1
  needs: [ring]
  questions:
    twice:
      ask: "seed-3 has the address 172.28.1.4. What happens if you ask for two of it?"
      choices:
        - "The second gets 172.28.1.5"
        - "It fails: the address is in use"
        - "Both have the same address, and take turns"
        - "Compose moves the first to another address"
  expect:
    - command: { prints: "Address already in use", wanted: "the error of `docker compose up -d --scale seed-3=2`" }
    - compose: { services: { seed-3: { replicas: 1, addresses: { cassandra: 172.28.1.4 } } } }
    - answer:
        question: twice
        accept: "It fails: the address is in use"
        explain: "Read the last line of the output. An address belongs to one container of a network at a time."
  why:
    compose.start-failed: &second "The second container of seed-3, which could not start, is still there. `docker compose up -d` without `--scale` removes it."
    compose.port-taken: *second
  observe:
    in-use:
      prints: Address already in use
      proves: { twice: "It fails: the address is in use" }
  hints:
    - "Run the command, read what the engine says, and go back to one container."
    - "An address can belong to one container of a network at a time. `up` without `--scale` goes back to what the file says."
    - |
      ```bash run fails
      docker compose up -d --scale seed-3=2
      ```

      ```bash run
      docker compose up -d
      ```

      For the question: Address already in use.

back:
  goal: stop seed-3, let a stranger in, and bring seed-3 back to its old address
  points: 2
  needs: [scale]
  questions:
    same:
      ask: "Which address does seed-3 have after it came back?"
  expect:
    - event: { type: container, action: die, attributes: { com.docker.compose.service: seed-3 } }
    - container: { name: stranger, state: running, networks: [weather_cassandra] }
    - compose: { services: { seed-3: { addresses: { cassandra: 172.28.1.4 } } } }
    - answer:
        question: same
        accept: "172.28.1.4"
        explain: "`docker compose exec seed-1 sh /srv/status.sh` lists the addresses with the names of the nodes."
  why:
    event.never: &not-yet "seed-3 has not been stopped yet: `docker compose stop -t 1 seed-3`"
    event.earlier: *not-yet
    event.other: *not-yet
  observe:
    down:
      prints: "DN 172.28.1.4"
      within: 60
    stranger:
      prints: 172.28.0.2
    back:
      prints: "UN 172.28.1.4 seed-3"
      lacks: DN
      within: 60
      proves: { same: 172.28.1.4 }
  hints:
    - "stop and start of Compose take the name of a service. The stranger comes in between."
    - "`docker compose stop -t 1 seed-3`, then `docker run` with `--network weather_cassandra` and `--name stranger`, then `docker compose start seed-3`."
    - "Run the blocks of the text one after the other. For the question: it is the address in `compose.yaml`."

overlap:
  goal: see subnets collide, and let the ring work by name
  points: 2
  needs: [back]
  questions:
    inside:
      ask: "Your network has 172.28.0.0/16. Somebody creates another one with 172.28.1.0/24. What happens?"
      choices:
        - "Both work side by side"
        - "It fails: the ranges overlap"
        - "The new one replaces yours"
        - "Docker changes the new range by itself"
  expect:
    - command: { prints: "Pool overlaps", wanted: "the error of `docker network create --subnet 172.28.1.0/24 other`" }
    - compose:
        services:
          seed-1: &by-name { environment: { SEEDS: "seed-1,seed-2,seed-3" } }
          seed-2: *by-name
          seed-3: *by-name
    - script:
        name: all three seeds by their names in the list of seed-1
        in: weather-seed-1-1
        reads: true
        run: |
          case $SEEDS in *seed-*) ;; *) echo "seed-1 still looks for the others by address."; exit 1 ;; esac
          timeout 12 sh -c 'until [ "$(grep -c "^UN  seed" /tmp/ring)" = 3 ]; do sleep 1; done' 2>/dev/null ||
            { cat /tmp/ring; echo "Not all nodes respond by name. Give them a few seconds, then check again."; exit 1; }
    - answer:
        question: inside
        accept: "It fails: the ranges overlap"
        explain: "Read the message. If it worked, to which network would a packet for 172.28.1.3 belong?"
  wrong:
    - name: a restart, which does not apply the file
      run: ["#: save compose.yaml", "docker restart -t 0 weather-seed-1-1"]
      code: compose.wrong-environment
  observe:
    overlaps:
      prints: Pool overlaps
      proves: { inside: "It fails: the ranges overlap" }
    by-name:
      prints: ["UN seed-1 seed-1", "UN seed-2 seed-2", "UN seed-3 seed-3"]
  hints:
    - "One command that fails, and one setting in the file that changes."
    - "The setting is `SEEDS`, and it takes the names of the services, with commas and without spaces. Then up again."
    - |
      ```bash run fails
      docker network create --subnet 172.28.1.0/24 other
      ```

      Then change `SEEDS` to `seed-1,seed-2,seed-3`, save, and apply the file:

      ```bash run
      docker compose up -d
      ```

tidy:
  goal: remove the project, its network and the stranger
  points: 1
  needs: [overlap]
  expect:
    - compose: { down: true }
    - container: { name: stranger, count: 0 }
    - network: { name: weather_cassandra, exists: false }
  why:
    network.still-there: "The network weather_cassandra is still there. Remove the container that is still in it, then run `docker compose down` again."
    container.still-there: "The stranger is still there: `docker rm -f stranger`"
  wrong:
    - name: the stranger left in the network
      run: ["docker compose down -t 0"]
      code: container.still-there
  accepts:
    - name: without Compose's second down
      run: ["docker compose down -t 1", "docker rm -f $(docker ps -q --filter network=weather_cassandra)", "docker network rm weather_cassandra"]
  observe:
    in-use-network:
      prints: "weather_cassandra ... still in use"
  hints:
    - "`docker network inspect` lists the containers that are in a network."
    - "The stranger was started with `docker run`, so Compose leaves it alone. Remove it, then run down again."
    - |
      ```bash run
      docker compose down -t 1
      docker rm -f stranger
      docker compose down
      ```
