find:
  goal: store 100 parcels on four servers, and find one of them
  points: 2
  questions:
    shard:
      ask: "Which server keeps the parcel key42?"
      choices: [s1, s2, s3, s4]
  expect:
    - history: { in: s1, holds: [{ kind: put, outcome: done, count: 100 }] }
    - answer:
        question: shard
        accept: s2
        explain: "Compute the remainder with the two lines in the text. Remainder 0 is s1."
  why:
    history.missing: "The 100 parcels are not stored yet: `docker exec s1 labctl load --fill --keys 100`"
  wrong:
    - name: forgot that the remainders begin with 0
      run:
        - "docker exec s1 labctl load --fill --keys 100"
        - "#: answer shard = s1"
      code: answer.wrong
  hints:
    - "Store, compute."
    - "The remainder is 0, 1, 2 or 3, and 0 stands for the first server."
    - |
      ```bash run
      docker exec s1 labctl load --fill --keys 100
      ```

      The remainder is 1, so it is s2.

down:
  goal: lose a shard, and find out who notices
  points: 2
  needs: [find]
  questions:
    who:
      ask: "s2 is dead. Which parcels can still be found?"
      choices: ["None", "All", "Those on the other three servers", "All, but more slowly"]
  expect:
    - history: { in: s1, holds: [{ kind: get, key: key42, outcome: refused }, { kind: get, key: key37, outcome: done }] }
    - answer:
        question: who
        accept: "Those on the other three servers"
        explain: "One of your two parcels came, and the other was refused. What is different about them? Each parcel is on one server only."
    - container: { name: s2, state: running }
  why:
    history.missing: "Kill s2, and ask for two parcels while it is dead: key37, which is elsewhere, and key42."
    container.exited: "You have seen it. Start the server again: `docker start s2`"
  accepts:
    - name: stopped instead of killed
      run:
        - "docker stop -t 1 s2"
        - "docker exec s1 labctl get key37"
        - "docker exec s1 labctl get key42"
        - "docker start s2"
        - "#: answer who = Those on the other three servers"
  hints:
    - "Kill the server with the driver's parcel, then ask for that parcel and for another."
    - "`docker kill s2`, then `labctl get key37` and `labctl get key42`, then `docker start s2`."
    - |
      ```bash run
      docker kill s2
      docker exec s1 labctl get key37
      docker exec s1 labctl get key42
      docker start s2
      ```

      Only the parcels of s2 are missing.

modulo:
  goal: add a fifth server, and count the parcels that move
  points: 2
  needs: [down]
  questions:
    moved:
      ask: "How many of the 100 parcels moved when s5 joined?"
  expect:
    - history: { in: s1, moved: { least: 60 } }
    - answer:
        question: moved
        number: 85
        explain: "The answer of `labctl join s5` says how many."
  why:
    history.moved: "No parcels have moved to a fifth server yet. Let s5 join: `docker exec s1 labctl join s5`"
  hints:
    - "The fifth server runs already. It has to join the others."
    - "`labctl join s5` lets it join, and tells how many parcels moved."
    - |
      ```bash run
      docker exec s1 labctl join s5
      ```

      It says 85.

ring:
  goal: choose the hash ring, add the fifth server again, and count
  points: 3
  needs: [modulo]
  questions:
    moved-on-ring:
      ask: "How many of the 100 parcels moved this time?"
  expect:
    - compose: { services: { s1: {}, s5: {} } }
    - exec: { in: s1, argv: [labctl, status, --json], stdout: '"placement": "ring"', reads: true, wanted: "servers that use the hash ring" }
    - history: { in: s1, moved: { least: 5, most: 45 } }
    - answer:
        question: moved-on-ring
        number: 22
        tolerance: 1
        explain: "The answer of `labctl join s5` says how many. The right number is that for `--virtual-nodes 64`, as in the text."
  why:
    exec.wrong-output: "The servers still use modulo. Change compose.yaml, save it, and start new ones: `docker rm -f s1 s2 s3 s4 s5`, then `docker compose up -d`"
    history.moved: "Store the parcels before s5 joins, so that there is something to move."
  hints:
    - "Change one line of the file. Then do the same as before, from the start."
    - "Replace modulo by `ring --virtual-nodes 64`. Then rm, up, load, join."
    - |
      Change the line in `compose.yaml`, and save:

      ```yaml copy
        command: --mode shards --placement ring --virtual-nodes 64
      ```

      Then run the four commands from the text.

redis:
  goal: store a key in Redis Cluster, where its slot is
  points: 2
  needs: [ring]
  questions:
    server:
      ask: "redis-1 answers MOVED 13290 and an address. What does it want?"
      choices:
        - "Nothing: it has stored the value elsewhere"
        - "The client should ask the server at this address"
        - "The client should wait until the slot has moved"
  expect:
    - script:
        name: a value for key23
        in: redis-1
        reads: true
        run: |
          [ "$(redis-cli -c exists key23)" = 1 ] || { echo "key23 is not stored yet. Try it without -c first. Then follow the MOVED answer: docker exec redis-1 redis-cli -c set key23 Berlin"; exit 1; }
    - command: { matches: "^docker exec redis-1 redis-cli set key23", code: any, wanted: "`redis-cli set key23` on redis-1, without `-c`" }
    - answer:
        question: server
        accept: "The client should ask the server at this address"
        explain: "redis-1 has neither stored the value nor passed it on, and no slot is on the move. Why would it give the client an address?"
  why:
    script.no-container: "Start the six Redis servers first: `sh cluster.sh`"
  hints:
    - "First without `-c`, then with it."
    - "`MOVED` names another server. `redis-cli -c` goes there by itself."
    - |
      ```bash run
      docker exec redis-1 redis-cli set key23 Berlin
      docker exec redis-1 redis-cli -c set key23 Berlin
      ```

reshard:
  goal: move 100 slots from redis-1 to redis-2, and count the parcels that go with them
  points: 2
  needs: [redis]
  questions:
    with-slots:
      ask: "100 of the 16,384 slots move. How many of the 100 parcels move with them?"
      choices: ["About 1", "About 33", "About 85", "All 100"]
  expect:
    - script:
        name: the first 100 slots on redis-2, with their parcels
        in: redis-2
        reads: true
        run: |
          [ "$(redis-cli -c exists key37)" = 1 ] || { echo "The 100 parcels are not in Redis yet. Run the line that begins with seq."; exit 1; }
          redis-cli cluster nodes | grep -Eq 'myself.* 0-(99|[0-9]{3,})( |$)' || { echo "redis-2 does not have the slots 0 to 99. Run the block with --cluster reshard, and let it finish. If you broke it off or moved them elsewhere, run sh cluster.sh and begin this step again."; exit 1; }
    - answer:
        question: with-slots
        accept: "About 1"
        explain: "Compare how many keys redis-1 has before and after the move. Only the parcels in those 100 slots move, and most slots are empty."
  why:
    script.no-container: "Start the six Redis servers first: `sh cluster.sh`"
  wrong:
    - name: stored a parcel and moved nothing
      run: ["docker exec redis-1 redis-cli -c set key37 Berlin", "#: answer with-slots = About 1"]
      code: script.failed
  hints:
    - "Store, count, move, count again."
    - "The parcels are spread over all 16,384 slots. What share of the slots is 100?"
    - "Run the three blocks in one terminal, from top to bottom. One parcel moves: key37, in slot 95."

takeover:
  goal: kill a master, and ask for one of its parcels
  points: 2
  needs: [reshard]
  questions:
    dead-master:
      ask: "redis-3 dies. When can a driver find key23 again?"
      choices:
        - "At once, without a single error"
        - "After some seconds, from another server"
        - "Only when redis-3 is back"
  expect:
    - script:
        name: key23 on a server that has taken over from redis-3
        in: redis-1
        reads: true
        run: |
          redis-cli get key23 | grep -Eq '^MOVED .* redis-[456]:' || { echo "No other server has taken over the slot of key23. Kill redis-3, leave the other five running, and wait ten seconds."; exit 1; }
          [ "$(redis-cli -c exists key23)" = 1 ] || { echo "The new master does not answer with key23. Wait a few seconds, or store it again: docker exec redis-1 redis-cli -c set key23 Berlin"; exit 1; }
    - answer:
        question: dead-master
        accept: "After some seconds, from another server"
        explain: "What did the first tries print, and what did the last one? Was redis-3 running by then?"
  why:
    script.no-container: "Start the six Redis servers first: `sh cluster.sh`"
  hints:
    - "Kill it, and keep asking."
    - "Each master has a replica. But first the others have to notice that the master is dead."
    - |
      ```bash run
      docker kill redis-3
      until docker exec redis-1 redis-cli -c get key23 | grep Berlin; do sleep 2; done
      ```

      The parcel comes after some seconds, from another server.
