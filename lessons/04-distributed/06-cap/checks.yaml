together:
  goal: let both writers add a sentence to chapter one
  points: 1
  expect:
    - compose: { services: { anna: {}, ben: {} } }
    - history:
        in: anna
        key: one
        holds:
          - { kind: put, node: anna, outcome: done, why: "Anna's sentence is not in chapter one yet: `docker exec anna labctl append one \"…\"`" }
          - { kind: put, node: ben, outcome: done, why: "Ben's sentence is not in chapter one yet: `docker exec ben labctl append one \"…\"`" }
        converged: true
    - script:
        name: a chapter with both sentences
        in: anna
        reads: true
        run: |
          [ "$(labctl get one --here | wc -l)" -ge 2 ] || { echo "Chapter one has only one sentence: put replaces the whole text. Add the other sentence with append."; exit 1; }
  observe:
    both:
      prints: ["one: version anna:... confirmed by anna, ben", "one: version ben:... confirmed by ben, anna"]
  hints:
    - "Write on each of the two laptops."
    - "`labctl append` takes the chapter and a sentence. Run it once in anna and once in ben."
    - |
      ```bash run
      docker exec anna labctl append one "It was a dark night."
      docker exec ben labctl append one "The phone rang."
      ```

refuse:
  goal: cut the network, see both writers refused, and connect them again
  points: 2
  needs: [together]
  questions:
    cut:
      ask: "Both laptops run, but the network is cut. What does Ben's laptop do with a sentence that he adds now?"
      choices:
        - "It keeps it, and sends it to Anna later"
        - "It refuses it"
        - "It keeps it, and Anna's laptop refuses hers"
        - "It stops"
  expect:
    - history:
        in: anna
        key: one
        holds:
          - { kind: append, node: ben, outcome: refused, why: "Anna's laptop has not heard that Ben was refused. If he is still cut off, connect him again. If he has not tried yet, cut the network with `docker network disconnect cafe ben`, and add a sentence on his laptop first." }
          - { kind: append, node: anna, outcome: refused, why: "Anna's laptop has not refused a sentence yet. Cut the network with `docker network disconnect cafe ben`, then add one there, too." }
    - answer:
        question: cut
        accept: "It refuses it"
        explain: "A sentence counts only when both laptops have confirmed it. How many could confirm Ben's while the network was cut?"
    - link: { between: [anna, ben], state: open }
    - history:
        in: anna
        key: one
        holds:
          - { kind: put, node: ben, outcome: done, count: 2, why: "Ben's second sentence is not in the chapter yet. When the two are connected again, add it on his laptop." }
        lost: false
        converged: true
  why:
    link.cut: "Ben is still cut off. When both have tried to write, connect him again: `docker network connect cafe ben`, or click the cut link in the Cluster tab"
  wrong:
    - name: kept for later
      run:
        - "docker network disconnect cafe ben"
        - "docker exec ben labctl append one 'Nobody answered.'"
        - "docker exec anna labctl append one 'It rang again.'"
        - "docker network connect cafe ben"
        - "#: answer cut = It keeps it, and sends it to Anna later"
      code: answer.wrong
  observe:
    refused:
      prints: ["A read needs 2 of ... only ben answered", "A read needs 2 of ... only anna answered"]
      lacks: confirmed by
      proves: { cut: It refuses it }
    confirmed:
      prints: confirmed by ben, anna
  hints:
    - "Disconnect, write on both sides, connect, write again."
    - "`docker network disconnect` and `docker network connect` take the network, cafe, and the container, ben."
    - |
      ```bash run fails
      docker network disconnect cafe ben
      docker exec ben labctl append one "Nobody answered."
      docker exec anna labctl append one "It rang again."
      ```

      Both are refused; that answers the question. Connect Ben again, and try until his sentence is confirmed:

      ```bash run
      docker network connect cafe ben
      docker exec ben labctl wait append one "Nobody answered."
      ```

accept:
  goal: let both write alone, and see what becomes of the two endings
  points: 3
  needs: [refuse]
  questions:
    ending:
      ask: "Both endings were confirmed, Anna's first and Ben's second. What does the chapter say when the laptops meet again?"
      choices: ["Both endings", "Only Anna's ending", "Only Ben's ending", "Each laptop keeps its own"]
  expect:
    - history: { in: anna, key: two, holds: [{ kind: put, node: anna, outcome: done, missing: ben }, { kind: put, node: ben, outcome: done, missing: anna }] }
    - link: { between: [anna, ben], state: open }
    - history: { in: anna, key: two, converged: true, lost: true }
    - answer:
        question: ending
        accept: "Only Ben's ending"
        explain: "Both laptops have the same text again. Whose ending is missing there? (If none is missing, somebody had written before `partition=ap` was set. Begin with new laptops: `docker compose down -t 1`, `docker compose up -d`, and then the commands of this step.)"
  why:
    history.missing: "Both have to write while the network is cut, and both must be confirmed. Set `partition=ap` before you cut it, so that both laptops hear of it."
    history.not-lost: "No sentence is lost yet. Let both write while the network is cut, then connect them and wait a few seconds."
    link.cut: "Ben is still cut off. When both endings are written, connect him again, and see which one stays: `docker network connect cafe ben`, or click the cut link in the Cluster tab"
  observe:
    alone:
      prints: ["anna, ben: partition=ap", "two: version anna:... confirmed by anna", "two: version ben:... confirmed by ben"]
    two-stories:
      prints: [The caller was the butler., The caller was the sea.]
    one-story:
      prints: [All nodes have the same versions., The caller was the sea.]
      lacks: butler
      proves: { ending: "Only Ben's ending" }
    lost:
      prints: [Confirmed writes are lost., "two: anna confirmed ... butler", All nodes have the same versions.]
  hints:
    - "Change the setting while both are connected. Then cut, write on both sides, connect."
    - "`labctl set partition=ap`, then `docker network disconnect cafe ben`. After `docker network connect cafe ben` the laptops need a few seconds."
    - "Run the commands of the text from top to bottom. For the question: the later one wins, and that is Ben's."

merge:
  goal: write the epilogue while the network is cut, and lose nothing
  points: 3
  needs: [accept]
  expect:
    - history: { in: anna, key: epilogue, holds: [{ kind: put, node: anna, outcome: done, missing: ben }, { kind: put, node: ben, outcome: done, missing: anna }] }
    - link: { between: [anna, ben], state: open }
    - history: { in: anna, key: epilogue, converged: true }
    - script:
        name: an epilogue that keeps both sentences from one network cut
        in: anna
        reads: true
        run: |
          labctl get epilogue --here --json | grep -q '"conflict": true' && exit 0
          if labctl status --json | grep -q '"conflicts": "last"'; then
            echo "The rule is still last writer wins, on at least one laptop. Change it while both are connected, then repeat the experiment."
          else
            echo "The epilogue does not hold two sentences that were written without knowing of each other. Cut the network, let both write, and connect them only then."
          fi
          exit 1
  why:
    history.missing: "The epilogue needs a sentence from each writer, both added while the network is cut."
    link.cut: "The network is still cut. When both have written, connect the laptops again."
    history.not-converged: "The laptops still have different epilogues. Give them a few seconds. If it stays so, they have different rules: change the rule while both are connected, then repeat the experiment."
  accepts:
    - name: Anna cut off instead of Ben
      run:
        - "while docker exec anna labctl status | grep -Eq '(anna|ben): [0-9]'; do sleep 0.5; done"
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
        - "while docker exec anna labctl status | grep -Eq '(anna|ben): [0-9]'; do sleep 0.5; done"
      code: script.failed
    - name: the new rule, but written while connected
      run:
        - "docker exec anna labctl set conflicts=merge"
        - "docker exec anna labctl append epilogue 'Together.'"
        - "docker exec ben labctl append epilogue 'Still together.'"
      code: script.failed
  observe:
    merged:
      run: docker exec ben labctl get epilogue
      prints: [Anna wrote this., Ben wrote this.]
  hints:
    - "First the new rule, then the same order as before: cut, write, write, connect."
    - "`labctl set` reaches only the laptops that are connected, so change `conflicts` before the cut. Then disconnect ben, append to epilogue on each side, and connect ben."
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
  goal: find out what etcd still answers when half of it is dead
  points: 2
  needs: [merge]
  questions:
    answers:
      ask: "One of two members is dead. What does the other still do?"
      several: true
      choices: ["Write a new value", "Read, as usual", "Read with --consistency=s"]
  expect:
    - script:
        name: one etcd member that has the ending, and one that is dead
        reads: true
        run: |
          set -- $(docker ps --filter status=running --filter 'name=^etcd-[12]$' --format '{{.Names}}')
          [ $# != 0 ] || { echo "No etcd member is running. Run the first block of this step."; exit 1; }
          [ $# = 1 ] || { echo "Both members are running. Kill one: docker kill etcd-2"; exit 1; }
          docker exec "$1" etcdctl get ending --consistency=s | grep -q . || { echo "$1 has no ending. Start both members, write the ending, and kill one only then."; exit 1; }
    - command: { ran: "docker exec * etcdctl get ending --consistency=s*", wanted: "`etcdctl get ending --consistency=s`" }
    - answer:
        question: answers
        all: ["Read with --consistency=s"]
        explain: "Which of your three commands printed the ending while etcd-2 was dead? A refusal takes five seconds and ends with \"context deadline exceeded\" or \"request timed out\"."
  why:
    command.never-ran: "Ask for a read that may be stale: `docker exec etcd-1 etcdctl get ending --consistency=s`"
  observe:
    etcd-ready:
      prints: OK
    no-quorum:
      prints: "Error: "
      lacks: [OK, butler]
    serializable:
      prints: butler
      proves: { answers: "Read with --consistency=s" }
  hints:
    - "Kill one member, then try each of the three."
    - "The commands are in the text. Which of them prints the ending?"
    - |
      ```bash run
      docker kill etcd-2
      docker exec etcd-1 etcdctl get ending --consistency=s
      ```

      Only this read works.
