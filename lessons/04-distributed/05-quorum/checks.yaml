stale:
  goal: make a till show an old price, and prove it
  points: 3
  questions:
    till:
      ask: "The line to the East shop is cut, and the North shop has the new price, 95. What does the till in the East shop show?"
      choices: ["90", "95", "An error"]
  expect:
    - compose: { services: { north: {}, south: {}, east: {} } }
    - link: { between: [north, east], state: open }
    - history: { in: north, key: helmet, stale: true }
    - answer:
        question: till
        accept: "90"
        explain: "R is 1: the till asks one server, its own. Which price has that one?"
  why:
    link.cut: "East is still cut off, so its part of the history is missing. Connect it again: `docker network connect shops east`, or Heal all if you cut it in the Cluster tab"
    history.not-stale: "The servers know of no old price. If East is still cut off, connect it first. Otherwise: cut off East, change the price of the helmet in the North shop, read it in the East shop, and connect East again."
  wrong:
    - name: read before the line was cut
      run:
        - "docker exec north labctl put helmet 90"
        - "docker exec east labctl wait get helmet"
        - "#: answer till = 90"
      code: history.not-stale
  hints:
    - "The order matters: first price, cut, new price, read, connect."
    - "`docker network disconnect shops east` cuts the line. Write at north, read at east, then `docker network connect shops east`."
    - "Run the commands of the text from top to bottom. The till shows 90."

busy:
  goal: find out whether a good line is enough
  points: 1
  needs: [stale]
  questions:
    line:
      ask: "All lines were in order. Were there stale reads all the same?"
      choices: ["Yes", "No"]
  expect:
    - command: { matches: "^docker exec \\w+ labctl load", wanted: "`labctl load` in one of the shops" }
    - answer:
        question: line
        accept: "Yes"
        explain: "`labctl check stale` lists them. The one about the helmet is from Saturday; look at the others, key1 to key5."
  why:
    command.never-ran: "Let the shops work for a moment: `docker exec north labctl load --count 200 --keys 5`"
  hints:
    - "Make many reads and writes, then let the nodes judge."
    - "`labctl load` makes them, `labctl check stale` judges. Look at the findings for key1 to key5."
    - |
      ```bash run
      docker exec north labctl load --count 200 --keys 5
      docker exec north labctl check stale
      ```

      The answer is yes.

quorum:
  goal: repeat both experiments with R = W = 2, and find no stale read
  points: 3
  needs: [busy]
  questions:
    two-asked:
      ask: "R = W = 2, and East is cut off from both other shops. What does its till show?"
      choices: ["The old price", "The new price", "An error"]
  expect:
    - history:
        in: north
        key: helmet
        holds:
          - { kind: put, outcome: done, missing: east, count: 1 }
          - { kind: get, node: east, outcome: refused }
          - { kind: get, node: east, outcome: done }
    - link: { between: [north, east], state: open }
    - history: { in: north, stale: false, lost: false }
    - answer:
        question: two-asked
        accept: "An error"
        explain: "The till needs answers from two servers. If East is cut off from both others, how many can it reach?"
  why:
    history.missing: "Repeat Saturday with R = W = 2: price 90, cut off East from both other shops, price 95 in the North shop, ask in the East shop; then connect East, and ask there again."
    history.stale: "The history holds stale reads. Those from before R = W = 2 count too, so begin with empty servers: `docker restart -t 1 north south east`, then set `r=2 w=2`."
    link.cut: "Connect East again, and read the price there: `docker network connect shops east`, or Heal all if you cut it in the Cluster tab"
  hints:
    - "Empty servers first, then the new numbers, then the same Saturday as in the first step."
    - "After `labctl set r=2 w=2`: put helmet 90, disconnect east, put helmet 95 at north, get helmet at east, connect east, get helmet at east."
    - |
      First the commands that empty the servers and set `r=2 w=2`. Then:

      ```bash run
      docker exec north labctl put helmet 90
      docker network disconnect shops east
      docker exec north labctl put helmet 95
      docker exec east labctl get helmet
      docker network connect shops east
      docker exec east labctl wait get helmet
      ```

cost:
  goal: keep R = 1 without old prices, and see what it costs
  points: 2
  needs: [quorum]
  questions:
    w:
      ask: "N = 3 and R = 1. How large must W be, so that no read is stale?"
  expect:
    - answer:
        question: w
        number: 3
        explain: "R + W must be greater than N."
    - script:
        name: three servers with these settings
        in: north
        reads: true
        run: |
          have=$(labctl status --json | tr -d ' \n' | grep -o '"r":[0-9]*,"w":[0-9]*' | sort -u | sed 's/"r":\(.*\),"w":\(.*\)/R = \1 and W = \2/')
          [ "$have" = "R = 1 and W = 3" ] && exit 0
          [ "$(echo "$have" | wc -l)" = 1 ] || have="not all the same R and W"
          echo "The servers have $have. Set what the rule asks for while all three shops are connected: docker exec north labctl set r=1 w=…"
          exit 1
    - history: { in: north, holds: [{ kind: put, node: north, outcome: refused }] }
    - link: { between: [north, east], state: open }
  why:
    history.missing: "Now look at the cost: cut off East, and change a price in the North shop."
    link.cut: "East is still cut off. When you have seen the cost, connect it again: `docker network connect shops east`, or Heal all if you cut it in the Cluster tab"
  wrong:
    - name: two
      run: ["#: answer w = 2"]
      code: answer.wrong
  hints:
    - "R + W > N. Put in what you know."
    - "1 + W > 3. Set it, then disconnect east, and write a price at north."
    - |
      ```bash run
      docker exec north labctl set r=1 w=3
      docker network disconnect shops east
      docker exec north labctl put helmet 99
      docker network connect shops east
      ```

etcd:
  goal: find out how many of three etcd members may die
  points: 2
  needs: [cost]
  questions:
    dead:
      ask: "Of three members, how many may be dead while etcd still accepts new values?"
  expect:
    - event: { type: container, action: die, attributes: { name: etcd-2 } }
    - answer:
        question: dead
        number: 1
        explain: "After which death did a write still succeed, and after which no more?"
    - exec: { in: etcd-1, argv: [etcdctl, get, helmet], stdout: "helmet", reads: true, wanted: "an answer of etcd-1 to `etcdctl get helmet`" }
  why:
    event.never: "Kill etcd-3, write, kill etcd-2, and write again."
    exec.wrong-code: "etcd-1 is alone and refuses to answer. Start the second member again, and give the two some seconds: `docker start etcd-2`"
  accepts:
    - name: stopped instead of killed
      run:
        - "docker compose down -t 1"
        - "docker compose -f etcd.yaml up -d"
        - "until docker exec etcd-1 etcdctl put helmet 90; do sleep 1; done"
        - "docker stop -t 1 etcd-3"
        - "until docker exec etcd-1 etcdctl put helmet 95; do sleep 1; done"
        - "docker stop -t 1 etcd-2"
        - "docker start etcd-2"
        - "until docker exec etcd-1 etcdctl get helmet; do sleep 1; done"
        - "#: answer dead = 1"
  hints:
    - "A write needs more than half of the members."
    - "More than half of three are two. Kill one, write; kill the second, write; then start the second again."
    - |
      ```bash run
      docker kill etcd-3
      docker kill etcd-2
      docker start etcd-2
      ```

      For the question: one.
