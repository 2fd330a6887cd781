find:
  goal: store 100 parcels on four servers, and find one of them
  points: 2
  questions:
    shard:
      ask: "Which server stores the parcel key42?"
      choices: [s1, s2, s3, s4]
      review: false
  expect:
    - history: { in: s1, holds: [{ kind: put, outcome: done, count: 100 }] }
    - answer:
        question: shard
        accept: s2
        explain: "Run the two lines that compute the remainder. Counting starts at zero: remainder 0 is s1."
  why:
    history.missing: "The 100 parcels haven't been stored yet. Run `docker exec s1 labctl load --fill --keys 100`"
  wrong:
    - name: forgot that the remainders begin with 0
      run:
        - "docker exec s1 labctl load --fill --keys 100"
        - "#: answer shard = s1"
      code: answer.wrong
  observe:
    spread: { prints: ["100 done", KEYS, "s1 ... 23 s", "s2 ... 39 s", "s3 ... 22 s", "s4 ... 16 s"] }
    remainder: { prints: "1", lacks: ["0", "2", "3"], proves: { shard: s2 } }
  hints:
    - "A key's shard is its hash modulo the number of shards."
    - "Store the parcels, and run the two lines that compute the remainder. It's 0, 1, 2 or 3, and 0 stands for the first server."
    - |
      ```bash run
      docker exec s1 labctl load --fill --keys 100
      ```

      The remainder is 1, so the parcel is on the second server, `s2`.

down:
  goal: lose a shard, and find out which parcels are affected
  points: 2
  needs: [find]
  questions:
    who:
      ask: "s2 is dead. Which parcels can still be found?"
      choices: ["None", "All", "Those on the other three servers", "All, but more slowly"]
      review:
        ask: "Parcels are sharded over four servers, without replicas. One server dies. Which parcels can still be found?"
        explain: "Each parcel is on exactly one server. Sharding spreads the data, and only replication protects it."
  expect:
    - history: { in: s1, holds: [{ kind: get, key: key42, outcome: refused }, { kind: get, key: key37, outcome: done }] }
    - answer:
        question: who
        accept: "Those on the other three servers"
        explain: "Each parcel is on one server only. key37 is on s1 and can be read, but key42 is on s2."
    - container: { name: s2, state: running }
  why:
    history.missing: "Kill s2, and ask for two parcels while it is dead: key37, which is elsewhere, and key42."
    container.exited: "`s2` is still down. Start it again with `docker start s2`"
  accepts:
    - name: stopped instead of killed
      run:
        - "docker stop -t 1 s2"
        - "docker exec s1 labctl get key37"
        - "docker exec s1 labctl get key42"
        - "docker start s2"
        - "docker exec s1 labctl wait get key42"
        - "#: answer who = Those on the other three servers"
  observe:
    one-shard:
      prints: ["value 37", "s2 keeps this key and does not answer"]
      proves: { who: "Those on the other three servers" }
    back: { prints: "value 42" }
  hints:
    - "There's only one copy of each parcel. Does a read need any server but the one that has it?"
    - "Kill `s2`, and read both `key37` and `key42` through `s1`. Then start `s2` again."
    - |
      ```bash run
      docker kill s2
      docker exec s1 labctl get key37
      docker exec s1 labctl get key42
      docker start s2
      ```

      Only the parcels on `s2` are unavailable, because each read needs just one shard.

modulo:
  goal: add a fifth server, and count the parcels that move
  points: 2
  needs: [down]
  questions:
    moved:
      ask: "How many of the 100 parcels moved when s5 joined?"
      review: false
  expect:
    - history: { in: s1, moved: { least: 60 } }
    - answer:
        question: moved
        number: 85
        explain: "The output of `labctl join s5` says how many moved."
  why:
    history.moved: "No parcels have moved to a fifth server yet. Let s5 join with `docker exec s1 labctl join s5`"
  observe:
    most-move: { prints: "100 keys, 85 moved", proves: { moved: 85 } }
    a-fifth: { run: docker exec s1 labctl status, prints: "s5 ... 21 s" }
  hints:
    - "The fifth server is already running, but no keys move until it joins the cluster."
    - "`labctl join s5` adds it, and reports how many parcels moved."
    - |
      ```bash run
      docker exec s1 labctl join s5
      ```

      85 parcels move, because most hashes have different remainders modulo 4 and modulo 5.

ring:
  goal: choose the hash ring, add the fifth server again, and count
  points: 3
  needs: [modulo]
  questions:
    moved-on-ring:
      ask: "How many of the 100 parcels moved this time?"
      review: false
  expect:
    - compose: { services: { s1: {}, s5: {} } }
    - script:
        name: five servers on a ring with 64 positions each
        in: s1
        reads: true
        run: |
          [ "$(labctl status --json | grep '"placement"' | sort -u | tr -d ' ,')" = '"placement":"ring"' ] ||
              { echo "Not all servers use the ring. A container keeps the command that it was created with, so a changed file needs new containers."; exit 1; }
          labctl ring | awk '
              NR > 1 { nodes++; if (NF - 3 != 64) other = NF - 3 }
              END {
                  if (other) { print "A server has " other " positions on the ring instead of 64."; exit 1 }
                  if (nodes != 5) { print "The ring has " nodes " servers. s5 has to join, after the parcels are stored."; exit 1 }
              }'
    - history: { in: s1, holds: [{ kind: put, outcome: done, count: 100 }], moved: { least: 5, most: 45 } }
    - answer:
        question: moved-on-ring
        number: 22
        explain: "The output of `labctl join` says how many moved."
  why:
    history.missing: "The new servers don't have the 100 parcels yet."
    history.moved: "The parcels have to be stored before s5 joins, so that there is something to move. If s5 has joined already, start again with new containers."
  wrong:
    - name: changed the file, and kept the old containers
      run: ["#: save compose.yaml", "#: answer moved-on-ring = 22"]
      code: script.failed
    - name: let s5 join an empty store
      run:
        - "#: save compose.yaml"
        - "docker compose up -d -t 1"
        - "docker exec s1 labctl wait join s5"
        - "docker exec s1 labctl wait load --fill --keys 100"
        - "#: answer moved-on-ring = 22"
      code: history.moved
  accepts:
    - name: Compose recreates the servers, and the parcels are written one by one
      run:
        - "sed -i 's/--placement modulo/--virtual-nodes=64/' compose.yaml"
        - "docker compose up -d -t 1 --force-recreate"
        - "docker exec s3 sh -c 'for n in $(seq 100); do labctl wait put key$n Berlin; done' | tail -1"
        - "docker exec s3 labctl wait join s5"
        - "#: answer moved-on-ring = 22"
  observe:
    few-move:
      run: docker exec s1 labctl status
      prints: "s5 ... 22 s"
      proves: { moved-on-ring: 22 }
  hints:
    - "All five servers share one `command` in the file. A container keeps the command that it was created with."
    - "Change that line, and replace the five containers. Then store the parcels as in the first step, and let `s5` join as in the previous one."
    - |
      Change the line in `compose.yaml`, and save:

      ```yaml copy
        command: --mode shards --placement ring --virtual-nodes 64
      ```

      ```bash run
      docker rm -f s1 s2 s3 s4 s5
      docker compose up -d
      docker exec s1 labctl wait load --fill --keys 100
      docker exec s1 labctl wait join s5
      ```

redis:
  goal: store a key on the Redis master that owns its slot
  points: 2
  needs: [ring]
  questions:
    server:
      ask: "redis-1 responds with MOVED 13290 and an address. What does that mean?"
      choices:
        - "Nothing: it has stored the value elsewhere"
        - "The client should ask the server at this address"
        - "The client should wait until the slot has moved"
      review:
        ask: "A node of a Redis Cluster responds to a write with MOVED 13290 and an address. What does that mean?"
        explain: "The key's slot, 13290, belongs to another node. Redis Cluster redirects the client, and doesn't forward the request."
  expect:
    - script:
        name: a value for key23
        in: redis-1
        reads: true
        run: |
          [ "$(redis-cli -c exists key23)" = 1 ] || { echo "key23 hasn't been stored yet. The client has to follow the MOVED redirect, as in docker exec redis-1 redis-cli -c set key23 Berlin"; exit 1; }
    - answer:
        question: server
        accept: "The client should ask the server at this address"
        explain: "redis-1 has neither stored the value nor passed it on, and no slot is being moved. Why would it give the client an address?"
  why:
    script.no-container: "Start the six Redis servers first, with `sh cluster.sh`"
  observe:
    ready: { prints: "The cluster is ready.", lacks: "additional replica" }
    moved: { prints: "MOVED 13290 redis-3:6379" }
    followed: { prints: OK, lacks: MOVED }
  hints:
    - "A Redis server handles only the keys in its own slots, and doesn't forward the others."
    - "`MOVED` names the server that the client should ask. `redis-cli -c` does that automatically."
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
      review:
        ask: "A Redis Cluster holds 100 parcels, each under its own key. You move 100 of the 16,384 slots to another node. How many parcels would you expect to move?"
        explain: "Only the keys in those slots move, and 100 slots are about 0.6% of all."
  expect:
    - script:
        name: the first 100 slots on redis-2, with their parcels
        in: redis-2
        reads: true
        run: |
          [ "$(redis-cli -c exists key37)$(redis-cli -c exists key100)" = 11 ] || { echo "The 100 parcels aren't in Redis yet. Run the line that begins with seq."; exit 1; }
          redis-cli cluster nodes | grep -Eq 'myself.* 0-99 5461-10922$' || { echo "redis-2 hasn't received exactly 100 slots from redis-1. Run the block with --cluster reshard once, and let it finish. If you interrupted it or moved other slots, run sh cluster.sh and begin this step again."; exit 1; }
    - answer:
        question: with-slots
        accept: "About 1"
        explain: "Compare how many keys redis-1 has before and after the move. Only the parcels in those 100 slots move, and most slots are empty."
  why:
    script.no-container: "Start the six Redis servers first, with `sh cluster.sh`"
  wrong:
    - name: stored the parcels and moved nothing
      run:
        - "seq -f 'set key%g Berlin' 100 | docker exec -i redis-1 redis-cli -c | grep -c OK"
        - "#: answer with-slots = About 1"
      code: script.failed
  observe:
    before: { prints: ["redis-1:6379 ... 32 keys | 5461 slots | 1 slaves", "100 keys in 3 masters"] }
    # The block's grep drops the table of nodes and the plan, which are indented.
    one-dot: { prints: ["Moving slot 95 from ...: .", "Moving slot 99 from"], lacks: "additional replica" }
    after:
      prints: ["redis-1:6379 ... 31 keys | 5361 slots", "MOVED 95 redis-2:6379"]
      proves: { with-slots: "About 1" }
  hints:
    - "The parcels are spread over all 16,384 slots. What share of the slots is 100?"
    - "Store the parcels, move the slots, and compare the number of keys on `redis-1` before and after."
    - "Run the three blocks in order, in one terminal. Just one parcel moves, `key37` in slot 95, because 100 slots are only 0.6% of the total."

takeover:
  goal: kill a master, and ask for one of its parcels
  points: 2
  needs: [reshard]
  questions:
    dead-master:
      ask: "redis-3 dies. When can a client read key23 again?"
      choices:
        - "At once, without a single error"
        - "After some seconds, from another server"
        - "Only when redis-3 is back"
      review:
        ask: "In a Redis Cluster, each master has a replica. The master redis-3 dies. When can a client read its keys again?"
        explain: "The other masters first wait for a timeout, and then promote the replica. Requests fail until then."
  expect:
    - event: { type: container, action: die, attributes: { name: redis-3 } }
    - script:
        name: key23 on a server that has taken over from redis-3
        in: redis-1
        reads: true
        run: |
          redis-cli get key23 | grep -Eq '^MOVED .* redis-[456]:' || { echo "No other server has taken over the slot of key23. Kill redis-3, leave the other five running, and wait ten seconds."; exit 1; }
          [ "$(redis-cli -c exists key23)" = 1 ] || { echo "The new master doesn't have key23. Wait a few seconds, or store it again: docker exec redis-1 redis-cli -c set key23 Berlin"; exit 1; }
    - answer:
        question: dead-master
        accept: "After some seconds, from another server"
        explain: "The other masters first wait five seconds for redis-3. Then they promote its replica, which has the parcel."
  why:
    script.no-container: "Start the six Redis servers first, with `sh cluster.sh`"
  observe:
    found-again: { prints: Berlin }
    new-master:
      prints: "MOVED 13290 redis-"
      lacks: "redis-3"
      proves: { dead-master: "After some seconds, from another server" }
    not-at-once: { run: docker logs redis-1 | grep 'state changed', prints: "Cluster state changed: fail" }
  hints:
    - "Each master has a replica, but first the others have to notice that the master has failed."
    - "Kill `redis-3`, and keep asking for `key23` with `redis-cli -c`."
    - |
      ```bash run
      docker kill redis-3
      until docker exec redis-1 redis-cli -c get key23 | grep Berlin; do sleep 2; done
      ```

      After some seconds, the promoted replica returns the parcel.
