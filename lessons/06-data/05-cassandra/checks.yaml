store:
  goal: three stations in the keyspace trial, with one replica each
  points: 1
  open: cluster
  expect:
    - script:
        name: the stations in trial
        reads: true
        timeout: 90
        helpers: cassandra-checks.sh
        run: |
          loaded trial 1 "trial has more than one replica."
  observe:
    up: { prints: ["UN ... 172.28.1.2", "UN ... 172.28.1.3", "UN ... 172.28.1.4"], within: 90 }
  hints:
    - "Create the keyspace first, then load the file."
    - "If loading the file reports an error, just load it again. That does no harm."

tokens:
  goal: find the owner of the airport's row
  points: 2
  needs: [store]
  questions:
    owner:
      ask: "Which node stores the airport?"
      choices: ["cassandra1 (172.28.1.2)", "cassandra2 (172.28.1.3)", "cassandra3 (172.28.1.4)"]
      review: false
  expect:
    - answer:
        question: owner
        accept: "cassandra2 (172.28.1.3)"
        explain: "The owner isn't the nearest node, but the first one whose token is at least the row's. Watch the minus signs."
  observe:
    hashed: { prints: ["airport ... -5821285430212645407", "harbour ... -7553438030979073701", "forest ... 5359287777667179661"] }
    ring: { prints: ["172.28.1.2 ... -6000000000000000000", "172.28.1.4 ... 6000000000000000000"] }
    endpoint: { prints: 172.28.1.3, lacks: [172.28.1.2, 172.28.1.4], proves: { owner: "cassandra2 (172.28.1.3)" } }
  hints:
    - "In units of 10¹⁸, the nodes are at -6, 0 and 6, and the airport is at -5.8."
    - "Count upwards from the airport's token until you reach a node. Since -5.8 is greater than -6, that's the node at 0."

replicate:
  goal: the stations in a keyspace weather that survives the loss of two disks
  points: 3
  needs: [tokens]
  expect:
    - script:
        name: the stations of weather on every node
        reads: true
        timeout: 90
        helpers: cassandra-checks.sh
        run: |
          loaded weather 3 "Losing two disks could still destroy every replica of a row in weather."
          for node in cassandra2 cassandra3; do
            query $node "SELECT name FROM weather.stations"
            [ "$(count '^ *(harbour|airport|forest)$')" = 3 ] || fail "$node is missing some rows, because a new replica starts out empty. Load the file again."
          done
          loaded trial 1 "trial must keep its one replica."
  wrong:
    - name: two replicas
      run: ["cqlsh -e \"CREATE KEYSPACE weather WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2}\"", "cqlsh -k weather -f stations.cql"]
      code: script.failed
    - name: added a replica, and left it empty
      run: ["cqlsh -e \"ALTER KEYSPACE weather WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}\""]
      code: script.failed
  accepts:
    - name: two replicas at first, then three in the data centre
      run:
        - "cqlsh -e \"CREATE KEYSPACE IF NOT EXISTS weather WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2}\""
        - "cqlsh cassandra2 -e \"alter keyspace weather with replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}\""
        - "docker exec cassandra2 cqlsh --keyspace weather --file stations.cql"
  observe:
    everywhere: { prints: [172.28.1.2, 172.28.1.3, 172.28.1.4] }
  hints:
    - "How many copies do you need, so that one is left after two are lost?"
    - "Adapt the two `cqlsh` commands from the first step."
    - |
      ```bash run
      cqlsh -e "CREATE KEYSPACE weather WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}"
      cqlsh -k weather -f stations.cql
      ```

cut:
  goal: cassandra3 is cut off, and only the other two nodes have the wind of 90
  points: 2
  needs: [replicate]
  questions:
    majority:
      ask: "At which levels can cassandra1 still write to weather?"
      choices: ["Only ONE", "ONE and QUORUM", "ONE, QUORUM and ALL"]
      review:
        ask: "A Cassandra keyspace has three replicas, and cassandra1 holds one. It can reach only one of the other two. At which consistency levels can it still write?"
        explain: "QUORUM needs two of the three replicas, and ALL needs all three."
  expect:
    - link: { between: [cassandra1, cassandra3], state: cut }
    - link: { between: [cassandra2, cassandra3], state: cut }
    - script:
        name: a wind of 90 on the majority's side only
        reads: true
        timeout: 90
        helpers: cassandra-checks.sh
        run: |
          harbour cassandra1 90 || fail "On cassandra1, the harbour's wind in weather isn't 90."
          ! harbour cassandra3 90 || fail "cassandra3 has the wind of 90 too. Heal all the links, load stations.cql into weather again, and cut both links before you write."
          status cassandra1
          [ "$(count '^DN +172.28.1.4')" = 1 ] || fail "cassandra1 still counts cassandra3 as up. Cut both of its links, and wait a minute."
    - answer:
        question: majority
        accept: "ONE and QUORUM"
        explain: "Two of the three replicas are within reach, and two out of three is a majority."
  wrong:
    - name: wrote before the cut
      run: ["cqlsh -e \"CONSISTENCY ALL; UPDATE weather.stations SET wind = 90 WHERE name = 'harbour'\"", "#: answer majority = ONE and QUORUM"]
      code: script.failed
      undo: ["cqlsh -k weather -f stations.cql"]
    - name: cut only the link to cassandra1
      run: ["iptables -I DOCKER-USER -s 172.28.1.4 -d 172.28.1.2 -j DROP; iptables -I DOCKER-USER -s 172.28.1.2 -d 172.28.1.4 -j DROP"]
      code: link.open
      undo: ["iptables -D DOCKER-USER -s 172.28.1.4 -d 172.28.1.2 -j DROP && iptables -D DOCKER-USER -s 172.28.1.2 -d 172.28.1.4 -j DROP"]
  observe:
    down: { prints: "DN ... 172.28.1.4", within: 120 }
    lost: { prints: Cannot achieve consistency level ONE }
    refused: { prints: Cannot achieve consistency level ALL }
    written: { prints: "harbour ... 90", proves: { majority: "ONE and QUORUM" } }
  hints:
    - "The write mustn't reach `cassandra3`, so cut the links and wait for `DN` before you write."
    - "Cut both links, or gossip about `cassandra3` will still get around. Then write at `QUORUM`: two replicas are enough for that and for `ONE`, but not for `ALL`."

minority:
  goal: the harbour's wind is 25 on cassandra3, and still 90 on the other side
  points: 3
  needs: [cut]
  questions:
    stale:
      ask: "A ferry asks cassandra3 for the harbour's wind, at level ONE. What will it get?"
      choices: ["20", "90", "An error"]
      review:
        ask: "The Cassandra replica cassandra3 is cut off while the other two update a wind speed from 20 to 90. What does a client get if it reads from cassandra3 at level ONE?"
        explain: "At level ONE, the node's own copy is enough, even if it has missed an update."
  expect:
    - script:
        name: different winds on the two sides
        reads: true
        timeout: 90
        helpers: cassandra-checks.sh
        run: |
          harbour cassandra1 90 || fail "cassandra1 no longer has 90. With both links cut, write 90 there again, and then 25 on cassandra3."
          storm=$written
          harbour cassandra3 25 || fail "On cassandra3, the harbour's wind in weather isn't 25. Which consistency level can that node achieve on its own?"
          [ "$written" -gt "$storm" ] || fail "The spare sensor's reading has to be the later one. Write 25 on cassandra3 once more."
    - answer:
        question: stale
        accept: "20"
        explain: "cassandra3 is a replica, so its own copy is enough for ONE. The update hasn't reached it."
  wrong:
    - name: wrote on the majority's side
      run: ["cqlsh -e \"CONSISTENCY ONE; UPDATE weather.stations SET wind = 25 WHERE name = 'harbour'\"", "#: answer stale = 20"]
      code: script.failed
      undo: ["cqlsh -e \"CONSISTENCY QUORUM; UPDATE weather.stations SET wind = 90 WHERE name = 'harbour'\""]
  accepts:
    - name: an INSERT at the default level, by address
      run: ["cqlsh 172.28.1.4 9042 -e \"insert into weather.stations (name, wind) values ('harbour', 25);\"", "#: answer stale = 20"]
  observe:
    alone: { prints: ["DN ... 172.28.1.2", "DN ... 172.28.1.3"], within: 120 }
    old: { prints: "harbour ... 20", proves: { stale: "20" } }
    no-quorum: { prints: Cannot achieve consistency level QUORUM }
  hints:
    - "Only one replica is on this side of the partition. Which consistency level is satisfied with that?"
    - "Adapt the `UPDATE` from the last step, with a different node, level and value."
    - |
      ```bash run
      cqlsh cassandra3 -e "CONSISTENCY ONE; UPDATE weather.stations SET wind = 25 WHERE name = 'harbour'"
      ```

heal:
  goal: all three nodes agree on the harbour's wind
  points: 2
  needs: [minority]
  questions:
    winner:
      ask: "Two replicas have 90, and one has 25. What will a read of all three return once the links are back?"
      choices: ["90, which the majority has", "25, which was written later", "Both, for the client to choose"]
      review:
        ask: "Two Cassandra replicas have the value 90. The third has 25, which was written later. What does a read of all three return?"
        explain: "Replicas don't vote. The coordinator returns the value with the latest timestamp."
  expect:
    - script:
        name: the same wind on every node
        reads: true
        timeout: 90
        helpers: cassandra-checks.sh
        run: |
          query cassandra1 "SELECT wind FROM weather.stations WHERE name = 'harbour'"
          wind=$(echo "$said" | sed -nE 's/^ *(-?[0-9]+)$/\1/p')
          [ -n "$wind" ] || fail "On cassandra1, the harbour has no wind in weather. Write one again."
          for node in cassandra2 cassandra3; do
            harbour $node "$wind" || fail "cassandra1 and $node disagree about the harbour's wind. Heal the links, wait for UN, and read at level ALL."
          done
          status cassandra1
          [ "$(count '^UN')" = 3 ] || fail "cassandra1 doesn't see all three nodes as up yet. Heal the links, and wait for UN."
    - answer:
        question: winner
        accept: "25, which was written later"
        explain: "Replicas don't vote. The coordinator compares the timestamps of their values."
  wrong:
    - name: wrote the same wind on both sides, and left the links cut
      run: ["cqlsh cassandra3 -e \"UPDATE weather.stations SET wind = 90 WHERE name = 'harbour'\"", "#: answer winner = 25, which was written later"]
      code: script.failed
      undo: ["cqlsh cassandra3 -e \"UPDATE weather.stations SET wind = 25 WHERE name = 'harbour'\""]
  accepts:
    - name: a newer reading after the links are back
      run:
        - "iptables -D DOCKER-USER -s 172.28.1.4 -d 172.28.1.2,172.28.1.3 -j DROP"
        - "iptables -D DOCKER-USER -s 172.28.1.2,172.28.1.3 -d 172.28.1.4 -j DROP"
        - "until cqlsh -e \"CONSISTENCY ALL; UPDATE weather.stations SET wind = 40 WHERE name = 'harbour'\"; do sleep 10; done"
        - "#: answer winner = 25, which was written later"
  observe:
    back: { prints: "UN ... 172.28.1.4", lacks: DN, within: 120 }
    latest: { prints: "harbour ... 25", proves: { winner: "25, which was written later" } }
  hints:
    - "Once the links are healed, the nodes find each other again within a minute."
    - "A read at level `ALL` brings every replica of the row up to date. It returns 25, because that value has the latest timestamp."
