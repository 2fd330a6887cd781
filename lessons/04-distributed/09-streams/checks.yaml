batch:
  goal: send forty entries, and count them with a job
  points: 2
  questions:
    north:
      ask: "How many people came through the north gate?"
  expect:
    - script:
        name: a batch that has counted forty entries
        in: view
        reads: true
        run: |
          labctl mq view --json > /tmp/view || exit 1
          grep -q '"batch": 21,' /tmp/view || { echo "The view knows no batch with forty entries. Send them if you have not yet: sh send.sh early.txt. Then run the job, and wait two seconds."; exit 1; }
    - answer:
        question: north
        number: 21
        explain: "Look at the line \"north\" of `docker exec view labctl mq view`"
  why:
    script.no-container: "The machines are gone. Start them with `docker compose up -d`"
  wrong:
    - name: the job was not run
      run: ["docker exec broker labctl mq create entries", "sh send.sh early.txt"]
      code: script.failed
      undo: ["docker compose up -d -t 1 --force-recreate broker view"]
  hints:
    - "Run both blocks. The second one has the job."
    - "`docker exec view labctl mq view` shows a table. North is its first line."
    - |
      ```bash run
      docker exec master labctl mr run count --topic entries
      docker exec view labctl mq view
      ```

      The answer is 21.

speed:
  goal: predict the count after twenty more entries, without a new job
  points: 2
  needs: [batch]
  questions:
    now:
      ask: "The batch has counted 21 people at the north gate. Nine more come in. What does the view say in the column TOTAL?"
  expect:
    - script:
        name: a speed layer that has counted nine new entries at the north gate
        in: view
        reads: true
        run: |
          labctl mq view --json > /tmp/view || exit 1
          grep -q '"speed": 18,' /tmp/view && { echo "late.txt was sent twice, so everybody in it has come in twice. Begin again: docker compose down -t 1, docker compose up -d, then the commands of the first step, and then those of this one."; exit 1; }
          grep -q '"speed": 9,' /tmp/view || { echo "The speed layer has not counted nine new entries at the north gate. Send them: sh send.sh late.txt"; exit 1; }
    - answer:
        question: now
        number: 30
        explain: "The view adds what the batch has counted and what came since. Look at the line \"north\"."
  why:
    script.no-container: "The machines are gone. Start them with `docker compose up -d`, and run the commands of the first step again, then those of this one."
  wrong:
    - name: nobody has come in
      run: ["#: answer now = 30"]
      code: script.failed
  hints:
    - "Two layers, one sum."
    - "21 are in the batch, and the speed layer counts the nine."
    - |
      ```bash run
      sh send.sh late.txt
      docker exec view labctl mq view
      ```

      The answer is 30.

crash:
  goal: kill the speed layer, see what it has lost, and run the next batch
  points: 2
  needs: [speed]
  questions:
    after:
      ask: "The speed layer had nine people in memory, and was killed. What does the view say for north after its start?"
      choices:
        - "21: the nine are lost until the next batch"
        - "30: it reads the events after the batch again"
        - "0: it has to begin with the first event"
  expect:
    - event: { type: container, action: die, attributes: { name: view } }
    - script:
        name: a second batch, with all sixty entries
        in: view
        reads: true
        run: |
          labctl mq view --json > /tmp/view || exit 1
          grep -q '"batch": 21,' /tmp/view && { echo "The view still has the old batch. Run the job again, and wait two seconds."; exit 1; }
          grep -q '"batch": [1-9]' /tmp/view || { echo "The view has no batch yet. Wait a second."; exit 1; }
    - answer:
        question: after
        accept: "30: it reads the events after the batch again"
        explain: "What did the view say after its start? The broker keeps the events, whoever has read them."
  why:
    event.never: "The speed layer has not crashed yet: `docker kill view`"
    event.earlier: "The speed layer has not crashed in this step yet: `docker kill view`"
    script.not-running: "The view is dead. Start it again with `docker start view`"
  accepts:
    - name: restarted in one go
      run:
        - "docker restart -t 1 view"
        - "docker exec master labctl mr run count --topic entries"
        - "while docker exec view labctl mq view --json | grep -q '\"batch\": 21,'; do sleep 0.5; done"
        - "#: answer after = 30: it reads the events after the batch again"
  hints:
    - "Kill it, start it, look. Then run the job once more."
    - "What is gone is a number in memory. What is still there?"
    - |
      ```bash run
      docker kill view
      docker start view
      docker exec master labctl mr run count --topic entries
      ```

      For the question: 30.

function:
  goal: let a function see every entry, and mend it
  points: 3
  needs: [crash]
  questions:
    behind:
      ask: "The function fails on one event again and again. What happens to the events behind it in the same partition?"
      choices:
        - "They wait"
        - "They are skipped"
        - "Another partition takes them"
  expect:
    - script:
        name: a list of six people who need the ramp
        in: broker
        reads: true
        run: |
          test -e /function/stewards.txt || { echo "The function has not written anything yet. Start it with the line from the text."; exit 1; }
          lines=$(sort -u /function/stewards.txt | wc -l)
          [ "$lines" -ge 6 ] && exit 0
          if labctl mq status | awk '$1 == "stewards" { seen = 1; behind += $NF } END { exit !seen || behind }'; then
            echo "The stewards' list has $lines of 6 people, and the function has dealt with all entries. Mend it, so that somebody with a pram gets the ramp too. Then press Ctrl-C and run the command again with another name behind --group: it sees all entries once more."
          else
            echo "The stewards' list has $lines of 6 people. Is the function running, and does it know what to do with a pram?"
          fi
          exit 1
    - answer:
        question: behind
        accept: "They wait"
        explain: "Look at the terminal: does the function see any other event of that partition while it fails?"
  wrong:
    - name: the function as it was
      run: ["docker exec -d broker labctl mq consume entries --group stewards --run 'sh /function/on-entry.sh'", "sleep 3"]
      code: script.failed
  hints:
    - "The script knows three kinds of ticket. The complaint names a fourth."
    - "In a case, a line can stand for several words: `adult | child)` is an example."
    - "Change `wheelchair)` to `wheelchair | pram)` and save. For the question: they wait."
