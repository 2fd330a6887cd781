together:
  goal: have Anna and Ben each add a sentence to chapter one
  points: 1
  questions:
    lost-property:
      ask: "During a partition, every node of some store stays up, and promptly answers every request with \"503 Service Unavailable\". Which of CAP's guarantees has it given up?"
      choices:
        consistency: "Consistency, because clients don't get the latest value"
        availability: "Availability, because the requests don't succeed"
        neither: "Neither, because every node responds and none returns old data"
      review:
        explain: "In CAP, availability means that every request to a working node succeeds. An error is no success, but it isn't a stale value either."
  expect:
    - compose: { services: { anna: {}, ben: {}, cleo: {} } }
    - history:
        in: anna
        key: one
        holds:
          - { kind: put, node: anna, outcome: done, why: "Anna's sentence isn't in chapter one yet. Add it with `docker exec anna labctl append one \"…\"`" }
          - { kind: put, node: ben, outcome: done, why: "Ben's sentence isn't in chapter one yet. Add it with `docker exec ben labctl append one \"…\"`" }
        converged: true
    - script:
        name: a chapter with both sentences
        in: anna
        reads: true
        run: |
          [ "$(labctl get one --here | wc -l)" -ge 2 ] || { echo "Chapter one has only one sentence. Add the other with labctl append."; exit 1; }
    - answer:
        question: lost-property
        accept: availability
        explain: "Look at the definitions again. Does an error count as a successful request? Does it return a value that a single copy couldn't have held?"
  why:
    compose.no-service: &no-cleo "Your compose.yaml doesn't have all three laptops: anna, ben and cleo. Run `docker compose down -t 1`, choose Reset files, and run `docker compose up -d`. Then write chapter one from the beginning."
  hints:
    - "Write once on Anna's laptop and once on Ben's."
    - "`labctl append` takes the chapter and a sentence. Use `docker exec` to run it in `anna`, and then in `ben`."
    - |
      ```bash run
      docker exec anna labctl wait append one "It was a dark night."
      docker exec ben labctl wait append one "The phone rang."
      ```

      A store that returns only errors never gives a wrong value, but it isn't available.

refuse:
  goal: cut Ben off, try to write on both sides, and reconnect him
  points: 2
  needs: [together]
  questions:
    cut:
      ask: "Ben's laptop is running, but can't reach the other two. What will it do with a sentence that he adds now?"
      choices:
        later: "Store the sentence and send it later"
        refuse: "Refuse the write"
        block: "Store the sentence, and make Anna's laptop refuse hers"
        stop: "Shut down"
      formerly:
        later: ["It keeps it, and sends it to Anna later"]
        refuse: ["It refuses it"]
        block: ["It keeps it, and Anna's laptop refuses hers"]
        stop: ["It stops"]
      review:
        ask: "Anna, Ben and Cleo replicate a text on their three laptops, and every read and write needs two of them. Ben's laptop can't reach the others. What does it do with a sentence that he adds?"
        explain: "The minority side of a partition can't form a quorum. This store gives up availability there to stay consistent."
    majority:
      ask: "Anna's laptop can still reach Cleo's. What will it do with a sentence that she adds?"
      choices:
        confirm: "Acknowledge the write"
        refuse: "Refuse it, because Ben can't get a copy"
        wait: "Wait until Ben is back"
      formerly: { confirm: ["Confirm the write"] }
      review:
        ask: "Anna, Ben and Cleo replicate a text on their three laptops, and every write needs two of them. Ben's is cut off, but Anna's still reaches Cleo's. What does Anna's do with a sentence that she adds?"
        explain: "Two of three is a quorum, so the majority side keeps working."
  expect:
    - compose: { services: { cleo: {} } }
    - history:
        in: anna
        key: one
        holds:
          - { kind: append, node: ben, outcome: refused, why: "Anna's laptop has no record of Ben being refused. If he's still cut off, reconnect him. If he hasn't tried yet, cut him off with `docker network disconnect cafe ben`, and add a sentence on his laptop." }
          - { kind: put, node: anna, outcome: done, count: 2, why: &majority "Anna hasn't added a sentence during the partition yet. Cut Ben off with `docker network disconnect cafe ben`, then add one on her laptop." }
          - { kind: put, node: anna, outcome: done, missing: ben, why: *majority }
    - answer:
        question: cut
        accept: refuse
        explain: "Every read and write needs two of the three nodes. How many can Ben's laptop reach, counting itself?"
    - answer:
        question: majority
        accept: confirm
        explain: "A write needs two of the three nodes, not all of them. How many are on Anna's side?"
    - link: { between: [anna, ben], state: open }
    - history:
        in: anna
        key: one
        holds:
          - { kind: put, node: ben, outcome: done, count: 2, why: "Ben's second sentence isn't in the chapter yet. Now that he's connected again, add it on his laptop." }
        lost: false
        converged: true
  why:
    compose.no-service: *no-cleo
    history.not-converged: "The laptops don't all have the same chapter yet. Give them a few seconds to catch up, and check again."
    link.cut: "Ben is still cut off. Once both writers have tried, reconnect him with `docker network connect cafe ben`, or click the cut links in the Cluster tab."
  wrong:
    - name: only the minority tried
      run:
        - "docker network disconnect cafe ben"
        - "docker exec ben labctl append one 'Nobody answered.'"
        - "docker network connect cafe ben"
        - "docker exec anna labctl wait check converged"
        - "#: answer cut = refuse"
        - "#: answer majority = confirm"
      code: history.missing
    - name: takes CP for a total outage
      run:
        - "docker network disconnect cafe ben"
        - "docker exec anna labctl append one 'It rang again.'"
        - "docker network connect cafe ben"
        - "docker exec anna labctl wait check converged"
        - "#: answer cut = refuse"
        - "#: answer majority = refuse"
      code: answer.wrong
    - name: kept for later
      run: ["#: answer cut = later", "#: answer majority = confirm"]
      code: answer.wrong
  observe:
    refused:
      lacks: confirmed by ben
      proves: { cut: refuse, majority: confirm }
    caught-up:
      run: docker exec ben labctl get one --here
      prints: [It rang again., Nobody answered.]
  hints:
    - "Disconnect Ben, and try to write on both sides. Then reconnect him, and repeat his write."
    - "`docker network disconnect` and `docker network connect` take the network, `cafe`, and then the container, `ben`. If you cut links in the Cluster tab instead, click them again to restore them."
    - |
      ```bash run fails
      docker network disconnect cafe ben
      docker exec anna labctl append one "It rang again."
      docker exec ben labctl append one "Nobody answered."
      ```

      Anna's sentence is acknowledged and Ben's is refused, which answers both questions. Reconnect Ben, and retry until his is acknowledged too:

      ```bash run
      docker network connect cafe ben
      docker exec ben labctl wait append one "Nobody answered."
      ```

accept:
  goal: write an ending on each side of a partition, and see which survives
  points: 3
  needs: [refuse]
  questions:
    ending:
      ask: "Both endings were acknowledged, Anna's first and Ben's second. What will the chapter contain after the laptops reconnect?"
      choices: ["Both endings", "Only Anna's ending", "Only Ben's ending", "Each laptop keeps its own"]
      review:
        ask: "A store accepts writes on both sides of a partition, and the last write wins. On laptops with accurate clocks, Anna saves an ending to a chapter, and then Ben saves another. What does the chapter contain after they reconnect?"
        explain: "The write with the later timestamp replaces the other, although both were acknowledged."
  expect:
    - history: { in: anna, key: two, holds: [{ kind: put, node: anna, outcome: done, missing: ben }, { kind: put, node: ben, outcome: done, missing: anna }] }
    - link: { between: [anna, ben], state: open }
    - history: { in: anna, key: two, converged: true, lost: true }
    - answer:
        question: ending
        accept: "Only Ben's ending"
        explain: "The store keeps the write with the later timestamp. Whose was that? (If your chapter has both endings, they weren't written during the same partition. Get fresh laptops with `docker compose down -t 1` and `docker compose up -d`, and repeat this step.)"
  why:
    history.missing: "Anna and Ben each need an acknowledged write during the partition. Set `partition=ap` before you cut Ben off, so that the setting reaches his laptop too."
    history.not-lost: "No write has been lost yet. Have both of them write during the partition, then reconnect Ben and wait a few seconds."
    link.cut: "Ben is still cut off. Once both endings are written, reconnect him with `docker network connect cafe ben`, or click the cut links in the Cluster tab."
  observe:
    one-story:
      lacks: butler
      proves: { ending: "Only Ben's ending" }
  hints:
    - "Change the setting while everyone is connected. Then cut Ben off, write on both sides, and reconnect him."
    - "Run `labctl set partition=ap` before `docker network disconnect cafe ben`. After you reconnect Ben, the laptops need a few seconds to catch up."
    - |
      ```bash run
      docker exec anna labctl set partition=ap
      docker network disconnect cafe ben
      docker exec anna labctl append two "The caller was the butler."
      docker exec ben labctl append two "The caller was the sea."
      docker network connect cafe ben
      docker exec anna labctl wait check converged
      ```

      Only Ben's ending survives, because it has the later timestamp.

merge:
  goal: write the epilogue on both sides of a partition without losing a sentence
  points: 3
  needs: [accept]
  expect:
    - history: { in: anna, key: epilogue, holds: [{ kind: put, node: anna, outcome: done, missing: ben }, { kind: put, node: ben, outcome: done, missing: anna }] }
    - link: { between: [anna, ben], state: open }
    - history: { in: anna, key: epilogue, converged: true }
    - script:
        name: an epilogue that keeps both sentences from one partition
        in: anna
        reads: true
        run: |
          labctl get epilogue --here --json | grep -q '"conflict": true' && exit 0
          if labctl status --json | grep -q '"conflicts": "last"'; then
            echo "At least one laptop still uses last write wins. Change the rule while all three are connected, then repeat the experiment."
          else
            echo "The epilogue doesn't contain two concurrent writes. Cut Ben off, and don't reconnect him until both of them have written."
          fi
          exit 1
  why:
    history.missing: "The epilogue needs a sentence from each writer, both added during the partition."
    link.cut: "The network is still partitioned. Once both of them have written, reconnect the laptops."
    history.not-converged: "The laptops still have different epilogues. Give them a few seconds. If that doesn't help, they're using different rules: change the rule while all three are connected, then repeat the experiment."
  accepts:
    - name: Anna cut off instead of Ben
      run:
        - "while docker exec anna labctl status | grep -Eq '(anna|ben|cleo): [0-9]'; do sleep 0.5; done"
        - "docker exec anna labctl set conflicts=merge"
        - "docker network disconnect cafe anna"
        - "docker exec ben labctl append epilogue 'Ben wrote this.'"
        - "docker exec anna labctl append epilogue 'Anna wrote this.'"
        - "docker network connect cafe anna"
        - "docker exec anna labctl wait check converged"
  wrong:
    - name: the old rule kept
      run:
        - "docker network disconnect cafe ben"
        - "docker exec anna labctl append epilogue 'Anna was first.'"
        - "docker exec ben labctl append epilogue 'Ben was later.'"
        - "docker network connect cafe ben"
        - "docker exec anna labctl wait check converged"
        - "while docker exec anna labctl status | grep -Eq '(anna|ben|cleo): [0-9]'; do sleep 0.5; done"
      code: script.failed
    - name: the new rule, but written while connected
      run:
        - "docker exec anna labctl set conflicts=merge"
        - "docker exec anna labctl append epilogue 'Together.'"
        - "docker exec ben labctl append epilogue 'Still together.'"
        - "docker exec anna labctl wait check converged"
      code: script.failed
  observe:
    merged:
      run: docker exec ben labctl get epilogue
      prints: [Anna wrote this., Ben wrote this.]
  hints:
    - "Set the new rule first. Then follow the same order as before: disconnect, write on both sides, reconnect."
    - "`labctl set` reaches only the laptops that are connected, so change `conflicts` before the partition. Then disconnect `ben`, append to `epilogue` on each side, and reconnect him."
    - |
      ```bash run
      docker exec anna labctl set conflicts=merge
      docker network disconnect cafe ben
      docker exec anna labctl append epilogue "Yes."
      docker exec ben labctl append epilogue "No."
      docker network connect cafe ben
      docker exec anna labctl wait check converged
      ```

etcd:
  goal: cut off one etcd member, and find out what it will still do
  points: 2
  needs: [merge]
  questions:
    answers:
      ask: "etcd-3 is cut off from the other two members. Which of these will still succeed there?"
      several: true
      choices: { write: "A write", read: "A default read", serializable: "A read with --consistency=s" }
      formerly: { write: ["Write a new value"], read: ["Read, as usual"], serializable: ["Read with --consistency=s"] }
      review:
        ask: "One of three etcd members is cut off from the other two. Which of these still succeeds on that member?"
        explain: "Writes and default, linearizable reads need a majority. A serializable read uses the member's own copy, which may be stale."
  expect:
    - script:
        name: three etcd members
        reads: true
        run: |
          grep -q etcd-3 etcd.yaml || { echo "Your etcd.yaml has no etcd-3. Run docker compose -f etcd.yaml down --volumes, choose Reset files, and start this step again."; exit 1; }
          [ "$(docker ps -q --filter status=running --filter 'name=^etcd-[123]$' | wc -l)" = 3 ] ||
            { echo "All three members must be running: in a partition, nodes are cut off rather than stopped. Start them with docker compose -f etcd.yaml up -d."; exit 1; }
    - link: { between: [etcd-1, etcd-3], state: cut }
    - link: { between: [etcd-2, etcd-3], state: cut }
    - script:
        name: an isolated member that has missed a write
        reads: true
        run: |
          ending() { docker exec "$1" etcdctl get ending --consistency=s --print-value-only; }
          old=$(ending etcd-3)
          [ -n "$old" ] || { echo "etcd-3 was cut off before it had an ending. Run docker compose -f etcd.yaml down --volumes, and start this step again."; exit 1; }
          [ "$old" != "$(ending etcd-1)" ] || { echo "Both sides still have the same ending. Write a different one on etcd-1 while etcd-3 is cut off."; exit 1; }
    - command: { ran: "docker exec * etcdctl get ending --consistency=s*", wanted: "`etcdctl get ending --consistency=s`" }
    - answer:
        question: answers
        all: [serializable]
        explain: "Which of these need a majority? Try all three on etcd-3. A request that can't complete fails after five seconds, with \"context deadline exceeded\" or \"request timed out\"."
  why:
    link.open: "etcd-3 can still reach another member. Cut it off with `docker network disconnect etcd_default etcd-3`."
    command.never-ran: "Try a serializable read on the isolated member: `docker exec etcd-3 etcdctl get ending --consistency=s`"
  wrong:
    - name: no partition
      run:
        - "docker compose down -t 1"
        - "docker compose -f etcd.yaml up -d"
        - "until docker exec etcd-3 etcdctl put ending butler; do sleep 1; done"
      code: link.open
    - name: a partition, but no write that the member could miss
      run: ["docker exec etcd-1 etcdctl get ending", "docker network disconnect etcd_default etcd-3"]
      code: script.failed
      undo: ["docker compose -f etcd.yaml down -t 1 --volumes"]
  observe:
    no-quorum:
      lacks: [OK, butler]
    serializable:
      lacks: sea
      proves: { answers: serializable }
  hints:
    - "Write an ending, cut off `etcd-3`, and write a different ending on `etcd-1`. Then try all three requests on `etcd-3`."
    - "Which request can a member answer without asking the others?"
    - |
      Once the three members are running and have the first ending:

      ```bash run
      docker network disconnect etcd_default etcd-3
      until docker exec etcd-1 etcdctl put ending sea; do sleep 1; done
      docker exec etcd-3 etcdctl get ending --consistency=s
      ```

      Only this last read succeeds on `etcd-3`, because it's the only request that needs no majority.
