timeout:
  goal: one charge that succeeds, and one that times out
  points: 2
  questions:
    after:
      ask: "How many charges does the bank have after it resumes?"
      choices: { one: "1: the second call failed", two: "2: the second call is executed late" }
      review:
        ask: "A bank has one charge. Its process stalls, and a second request reaches its host, but the client times out and disconnects. How many charges does the bank have after it resumes?"
        explain: "The request was waiting in the kernel's buffer. A timeout doesn't cancel it."
  expect:
    - script: { name: two charges, reads: true, helpers: checks.sh, run: has 2 }
    - answer: { question: after, accept: two, explain: "Only the process was stopped. Where did the request go, and did anything take it back?" }
  observe:
    charged: { prints: receipt 1 }
    gave-up: { prints: timed out }
    late: { prints: "charges: 2, total: 20", proves: { after: two } }
  hints:
    - "Run the three blocks in order. The second is meant to fail."
    - "The kernel accepts connections and data for a process even while it's stopped."
    - "The bank has two charges."

retry:
  goal: one purchase with two retries
  points: 1
  needs: [timeout]
  questions:
    retried:
      ask: "How many charges does that one purchase add?"
      choices: ["0", "1", "2", "3"]
      review:
        ask: "A server stalls while a client sends a request and retries it twice. All attempts time out, but they reach the server's host. How often does a server that doesn't look for duplicates execute it?"
        explain: "Each attempt is a complete request on a connection of its own."
  expect:
    - script: { name: five charges, reads: true, helpers: checks.sh, run: has 5 }
    - answer: { question: retried, accept: "3", explain: "Count the first attempt too. Can the bank tell that they belong together?" }
  observe:
    silent: { prints: timed out, lacks: receipt }
    duplicates: { prints: "charges: 5, total: 50", proves: { retried: "3" } }
  hints:
    - "Each attempt meets the same fate as the call in the last step."
    - "There's one attempt and two retries."
    - "The purchase adds three charges."

generals:
  goal: say how many acknowledgements remove the doubt
  points: 1
  needs: [retry]
  questions:
    enough:
      ask: "If any message can be lost, how many acknowledgements guarantee that either both parties act or neither does?"
      choices: { one: "One", two: "Two", three: "Three, as in TCP's handshake", none: "No number is enough" }
      review:
        explain: "Whatever the number is, one message is the last, and its sender never learns whether it arrived."
  expect:
    - answer: { question: enough, accept: none, explain: "The sender of the last message never learns whether it arrived. What should it do?" }
  hints:
    - "Whatever the number is, one message is the last."
    - "If the receiver acts only when that message arrives, its sender can't know whether to act."
    - "No number is enough."

keys:
  goal: a retry charges nothing, even after a crash
  points: 4
  needs: [generals]
  expect:
    - script:
        name: one charge for each purchase
        reads: false
        timeout: 240
        helpers: checks.sh
        run: |
          restart() {
            docker restart -t 0 bank > /dev/null || fail "There is no container bank. Run docker compose up -d."
            charges --retry 40 --retry-delay 1 --retry-all-errors > /dev/null || { docker logs --tail 8 bank 2>&1; fail "The bank doesn't start."; }
          }
          pay() { curl -s -m 20 ${1:+-H "Idempotency-Key: $1"} -d 10 localhost:8000 | grep '^receipt [0-9]'; }
          adds() { [ "$(charges)" = $((before + $1)) ]; }
          restart
          before=$(charges)
          key=$(cat /proc/sys/kernel/random/uuid)
          first=$(pay "$key") && adds 1 || fail "A request with a new key must be charged, and get a receipt."
          pay "$key-next" > /dev/null && adds 2 || fail "A second purchase of the same amount, with another key, wasn't charged."
          again=$(pay "$key")
          adds 2 || fail "A retry with the same key was charged again."
          [ "$again" = "$first" ] || fail "The first attempt got '$first', but its retry got '$again'. The client may never have seen the first response."
          pay > /dev/null && pay > /dev/null && adds 4 || fail "Two requests without a key must both be charged."
          restart
          again=$(pay "$key")
          adds 4 && [ "$again" = "$first" ] || fail "After a crash, the bank no longer recognises a key. Where does it keep them?"
  wrong:
    - name: remembers keys in memory
      run: ["sed -i 's/^def charge/import functools\\n@functools.cache\\n&/; s/\\[.Idempotency-Key.\\]/& or str(__import__(\"time\").time())/' bank.py"]
      code: script.failed
    - name: takes equal amounts for retries
      run: ["#: save bank.py", "sed -i 's/WHERE key = ?\", (key,)/WHERE amount = ?\", (amount,)/' bank.py"]
      code: script.failed
    - name: takes requests without a key for retries
      run: ["#: save bank.py", "sed -i 's/key = ?/key IS ?/' bank.py"]
      code: script.failed
  hints:
    - "A set in memory is lost in a crash. The table `charges` already has every key."
    - "Before inserting, look for a row with this key: `database.execute(\"SELECT … WHERE key = ?\", (key,)).fetchone()` gives the row or `None`. In SQL, a missing key equals nothing."
    - |
      Put these lines before the `return` in `charge`, with the same indentation:

      ```python copy
      earlier = database.execute("SELECT receipt FROM charges WHERE key = ?", (key,)).fetchone()
      if earlier:
          return earlier[0]
      ```

model:
  goal: name the model of your bank
  points: 2
  needs: [keys]
  questions:
    nodes:
      ask: "Which is the hardest model of nodes in which your bank still charges each purchase once?"
      choices: { stop: "Crash-stop", recovery: "Crash-recovery", byzantine: "Byzantine" }
      review:
        ask: "A server stores each idempotency key on disk, in one transaction with its effect, and trusts its clients. Which is the hardest model of nodes that it copes with?"
        explain: "It survives a restart that loses its memory. It has no defence against a node that lies."
    timing:
      ask: "Which is the hardest model of timing in which it never charges a key twice?"
      choices: { synchronous: "Synchronous", partial: "Partially synchronous", asynchronous: "Asynchronous" }
      review:
        ask: "A server keeps every idempotency key for ever. Which is the hardest model of timing in which it never executes a key twice?"
        explain: "Its decision uses no clock, so no delay can make it wrong. Forgetting keys after a day would assume a limit on delays."
  expect:
    - answer: { question: nodes, accept: recovery, explain: "The check killed and restarted the bank. But could it stop a client that lies about its keys?" }
    - answer: { question: timing, accept: asynchronous, explain: "Is there any delay after which your bank would no longer recognise a key?" }
  hints:
    - "Look at what your function relies on: a disk, and honest keys. Does it ever read a clock?"
    - "It survives restarts, and it never forgets a key."
    - "Crash-recovery, and asynchronous."
