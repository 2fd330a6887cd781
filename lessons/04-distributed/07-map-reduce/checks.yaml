count:
  goal: let three workers count the words, and find the one that matters
  points: 2
  questions:
    word:
      ask: "Which is the first word on the list that could be a complaint?"
  expect:
    - exec: { in: master, argv: [labctl, mr, result, wordcount-1], stdout: "card\\s+24", wanted: a finished job that has counted card 24 times, reads: true }
    - answer:
        question: word
        accept: ["card", "cards", "card 24"]
        explain: "Run `docker exec master labctl mr result --top 12` and skip words such as \"the\" and \"a\"."
  why:
    exec.no-container: "The machines are gone. Start them with `docker compose up -d`"
    exec.wrong-code: "The words have not been counted yet. Run `docker exec master labctl mr run wordcount` and wait until it is done."
  wrong:
    - name: the most frequent word of all
      run: ["docker exec master labctl mr run wordcount", "#: answer word = the"]
      code: answer.wrong
  hints:
    - "Run the job, and read its result."
    - "Run the two commands with `labctl mr`. The list begins with words that every text has."
    - |
      ```bash run
      docker exec master labctl mr run wordcount
      docker exec master labctl mr result --top 12
      ```

      The word is card.

shuffle:
  goal: predict which files have the word, and look
  points: 1
  needs: [count]
  questions:
    files:
      ask: "All three workers found \"card\". In how many of the two result files is it?"
      choices:
        - "In one, with the sum of all three"
        - "In both, each with a part of the sum"
        - "In none: the master keeps the sums"
  expect:
    - command: { matches: "grep .*card.* /output", wanted: "`grep` for card in the files below `/output`" }
    - answer:
        question: files
        accept: "In one, with the sum of all three"
        explain: "The word alone decides which reduce task gets a pair. So where do all pairs with \"card\" meet?"
  why:
    command.never-ran: "Look into the result files: `docker exec master grep -rw card /output`"
  accepts:
    - name: through a shell
      run: ["docker exec master sh -c 'grep -r card /output'", "#: answer files = In one, with the sum of all three"]
  hints:
    - "Think of the sentence about the shuffle: what decides where a pair goes?"
    - "Equal words go to the same reduce task, and each reduce task writes one file."
    - |
      ```bash run
      docker exec master grep -rw card /output
      ```

      For the question: in one.

lost:
  goal: kill a worker that has finished a task, and get the same result
  points: 3
  needs: [shuffle]
  questions:
    again:
      ask: "Ben has finished one month and works on the next when he dies. What must the others do?"
      choices:
        - "Only the month he was working on"
        - "Both months"
        - "All six months"
        - "Nothing: the master finishes his work"
  expect:
    - event: { type: container, action: die, attributes: { name: ben, exitCode: "137" } }
    - script:
        name: a job that lost a finished task and still has the right result
        in: master
        reads: true
        run: |
          labctl mr status --json > /tmp/status || exit 1
          grep -q '"state": "running"' /tmp/status && { echo "The job is still running. Give it a few seconds."; exit 1; }
          grep -q '"outcome": "gone"' /tmp/status || { echo "No finished task was lost in the last job. Run the three lines again; if ben is stopped, start him first: docker start ben"; exit 1; }
          labctl mr result | grep -qE '^card +24$' || { echo "The last job has another result than the first one."; exit 1; }
    - answer:
        question: again
        accept: "Both months"
        explain: "Look at the attempts in `docker exec master labctl mr status`. One of Ben's was finished and is gone all the same. Where were the pairs of that month?"
  why:
    event.never: "Ben is alive. Run the three lines from the text: the last one is `docker kill ben`"
  wrong:
    - name: killed while nothing runs
      run: ["docker kill ben"]
      code: script.failed
      undo: ["docker start ben", "until docker exec master labctl mr status | grep -q 'ben *nothing'; do sleep 1; done"]
  hints:
    - "Run the three lines, wait, and read the list of tasks."
    - "Two tasks have more than one attempt. Both first attempts were Ben's."
    - |
      Run the three lines from the text, and wait fifteen seconds. Then:

      ```bash run
      docker exec master labctl mr status
      ```

      For the question: both months.

slow:
  goal: slow one worker down, predict the job's time, and measure it
  points: 2
  needs: [lost]
  questions:
    time:
      ask: "Ben needs 60 seconds for a task. How long does the job take?"
      choices:
        - "More than 60 seconds: his months are needed"
        - "Less than 30 seconds: somebody else does his task as well"
        - "For ever: the master waits for him"
  expect:
    - script:
        name: a job in which somebody was faster than Ben
        in: master
        reads: true
        run: |
          labctl mr status --json > /tmp/status || exit 1
          grep -q '"state": "running"' /tmp/status && { echo "The job is still running. Give it a few seconds."; exit 1; }
          grep -q '"outcome": "late"' /tmp/status || { echo "In the last job nobody was too late. Is the new line in the service ben, in the column of hostname? Save the file, run docker compose up -d ben, and start the job again."; exit 1; }
          labctl mr result | grep -qE '^card +24$' || { echo "The last job has another result than the first one."; exit 1; }
    - answer:
        question: time
        accept: "Less than 30 seconds: somebody else does his task as well"
        explain: "The last line of `docker exec master labctl mr run wordcount` says how long the job took."
  wrong:
    - name: the setting saved, but the container not made anew
      run: ["#: save slow.yaml as compose.yaml", "docker start ben", "docker exec master labctl mr run wordcount"]
      code: script.failed
  hints:
    - "Change the service ben, apply the file, and run the job once more."
    - "The new line stands below `hostname: ben`, in the same column. Then `docker compose up -d ben`"
    - |
      Add the line from the text, and save. Then:

      ```bash run
      docker compose up -d ben
      docker exec master labctl mr run wordcount
      ```

      For the question: less than 30 seconds.

search:
  goal: get the complete answer for Ines, and find the reason
  points: 2
  needs: [slow]
  questions:
    ben:
      ask: "Ben needs a minute for his part of the search. What do you get?"
      choices:
        - "The complete answer, after a minute"
        - "The complete answer, because somebody else does his part"
        - "An answer without his part, after ten seconds"
    floor:
      ask: "On which floor are the rooms with bad cards?"
  expect:
    - command: { matches: "labctl mr search card", wanted: "`labctl mr search card`" }
    - answer:
        question: ben
        accept: "An answer without his part, after ten seconds"
        explain: "Run the first search and read the table at its end. How many lines are from Ben?"
    - answer:
        question: floor
        matches: "(?i)^(the |on the |floor )?(3|3rd|third|three)( floor)?\\.?$"
        explain: "Read the numbers in front of the comments. What is the first digit of each?"
  why:
    command.never-ran: "Ask the workers for the lines: `docker exec master labctl mr search card`"
    command.wrong-code: "The answer was not complete, because Ben did not answer in time. Kill him with `docker kill ben`, wait ten seconds, and ask again."
    command.failed: "The answer was not complete, because Ben did not answer in time. Kill him with `docker kill ben`, wait ten seconds, and ask again."
  hints:
    - "Search once with Ben, and once without him. Then read the room numbers."
    - "The first answer lacks Ben's part. Kill him, wait until the master has noticed, and search again."
    - |
      ```bash run
      docker kill ben
      sleep 13
      docker exec master labctl mr search card
      ```

      For the questions: an answer without his part. All rooms begin with 3, so it is the third floor.
