separate:
  goal: two servers with 200 between them
  points: 1
  questions:
    total:
      ask: "What is the total after that crash?"
      choices: { same: "200: north rolls back", less: "170", more: "230" }
      review:
        ask: "Two servers hold 200 between them. A transfer of 30 commits its debit on one, and crashes before it contacts the other. What is the total?"
        explain: "A committed transaction stays committed. The first server knows nothing of the second."
  expect:
    - script: { name: a total of 200, reads: true, helpers: checks.sh, run: balanced }
    - answer: { question: total, accept: less, explain: "The first transaction has committed. Does north know that there was meant to be a second?" }
  observe:
    started: { prints: total 200 }
    lost: { prints: total 170, proves: { total: less } }
  hints:
    - "The servers take a minute to start here. Then run the other two blocks."
    - "If the shell doesn't know `sql`, run `. ./bank.sh`."
    - "The total is 170, until you put the money back."

commit:
  goal: one transfer that commits, and one that aborts
  points: 2
  needs: [separate]
  questions:
    refused:
      ask: "What is Bo's balance after the attempt?"
      choices: ["100", "130", "200", "630"]
      review:
        ask: "Bo has 130. In a two-phase commit, Bo's server prepares a credit of 500 and votes yes, but the payer's server votes no. What is Bo's balance afterwards?"
        explain: "One no aborts the transaction everywhere, and a prepared change can still be rolled back."
  expect:
    - file: { path: decisions.log, contains: commit }
    - script: { name: a total of 200, reads: true, helpers: checks.sh, run: balanced }
    - answer: { question: refused, accept: "130", explain: "north can't let Ada's balance go below 0. Has south committed by then?" }
  why:
    file.empty: &nothing "No transfer has committed yet. Run `sh transfer.sh t1 30`."
    file.lacks-text: *nothing
  observe:
    moved: { prints: "ada 70, bo 130" }
    aborted: { prints: ["north votes no", "decision: abort", "bo 130"], proves: { refused: "130" } }
  hints:
    - "A prepared transaction can still go either way."
    - "`north` votes no, so the coordinator tells `south` to roll back."
    - "Bo still has 130."

doubt:
  goal: a transaction that is in doubt on both servers
  points: 2
  needs: [commit]
  questions:
    restarted:
      ask: "What happens to the withdrawal?"
      choices:
        rolled: "It succeeds: the restart rolled the transfer back"
        committed: "It succeeds: north committed the transfer, since it had voted yes"
        blocked: "It fails: the row is still locked"
      review:
        ask: "In a two-phase commit, the server north votes yes for a transfer, and the coordinator dies. north is restarted. What happens to a withdrawal from the same account?"
        explain: "A yes vote is a durable promise. The participant keeps the transaction and its locks until it learns the decision."
  expect:
    - script:
        name: a prepared transaction on each server
        reads: true
        helpers: checks.sh
        run: |
          [ -n "$(doubts north)" ] && [ -n "$(doubts south)" ] || fail "No transaction is in doubt on both servers. Run the transfer with CRASH=voted, and wait until both servers are up."
    - answer: { question: restarted, accept: blocked, explain: "north has promised to commit if it's told to. Does it know what the coordinator decided?" }
  observe:
    crashed: { lacks: decision }
    blocked: { prints: [t3, lock timeout], proves: { restarted: blocked } }
  hints:
    - "Leave the transaction in doubt for now. The next step resolves it."
    - "`north` can't tell a coordinator that died before deciding from one that died just after telling `south` to commit."
    - "The withdrawal fails, because the row is still locked."

recover:
  goal: recover.sh finishes every in-doubt transaction safely
  points: 4
  needs: [doubt]
  expect:
    - script:
        name: a recovery that follows the log
        timeout: 300
        scratch: files
        helpers: checks.sh
        run: |
          [ -z "$(doubts north)$(doubts south)" ] || fail "A transaction is still in doubt. Run your recovery first."
          clean() {
            for server in north south; do
              sql $server "SELECT format('ROLLBACK PREPARED %L', gid) FROM pg_prepared_xacts WHERE gid LIKE 'c$$-%' \\gexec" "DELETE FROM accounts WHERE name LIKE 'c$$-%'"
            done
          }
          trap clean EXIT
          # Each transaction opens an account that has its ID as the name.
          open() { echo "BEGIN; INSERT INTO accounts VALUES ('c$$-$1', 0); ${2:-PREPARE TRANSACTION 'c$$-$1'}"; }
          sql south "$(open 1)" "$(open 10)" "$(open 2 COMMIT)" "$(open 3)"
          sql north "$(open 1)" "$(open 10)" "$(open 2)"
          printf 'commit c%s\n' $$-10 $$-2 >> decisions.log
          timeout 200 sh recover.sh < /dev/null 2>&1 | tail -n 8
          for server in north south; do
            left=$(doubts $server | head -n 1)
            [ -z "$left" ] || fail "The check's transaction $left is still in doubt on $server."
            opened=$(sql $server "SELECT name FROM accounts WHERE name LIKE 'c$$-%'")
            for id in 10 2; do
              echo "$opened" | grep -qx "c$$-$id" || fail "The log says commit c$$-$id, but $server rolled it back. Another server may have committed it already."
            done
            ! echo "$opened" | grep -qx "c$$-3" || fail "$server committed c$$-3, which the log doesn't have. The other server had never voted for it."
            ! echo "$opened" | grep -qx "c$$-1" || fail "$server committed c$$-1, but the log has only c$$-10. Compare whole lines."
          done
  wrong:
    - name: rolls everything back
      run: ["#: save recover.sh", "sh recover.sh", "sed -i s/COMMIT/ROLLBACK/ recover.sh"]
      code: script.failed
    - name: takes t10 for t1
      run: ["#: save recover.sh", "sed -i s/-qxF/-q/ recover.sh"]
      code: script.failed
  hints:
    - "The votes don't settle it, but the log does. What can have happened if it has the transaction's line, and what if it hasn't?"
    - "`grep -qx \"commit $id\" decisions.log` succeeds if the log has exactly that line."
    - |
      Replace the `echo` line with this, and run `sh recover.sh`:

      ```bash copy
      if grep -qxF "commit $id" decisions.log; then
          sql $server "COMMIT PREPARED '$id'"
      else
          sql $server "ROLLBACK PREPARED '$id'"
      fi
      ```

saga:
  goal: a saga that compensates
  points: 1
  needs: [recover]
  questions:
    audit:
      ask: "The saga moves 10. Which total does the auditor see?"
      choices: ["190", "200", "210", "None: the auditor waits for a lock"]
      review:
        ask: "Two accounts hold 200. A saga has debited 10 from one, and hasn't yet credited the other. Which total does an auditor see?"
        explain: "Each step of a saga commits at once, so its intermediate states are visible."
  expect:
    - file: { path: saga.log, contains: refunded }
    - answer: { question: audit, accept: "190", explain: "The debit is an ordinary transaction, and has already committed." }
  observe:
    compensated: { prints: ["The auditor sees: ... total 190", s1 refunded, total 200], proves: { audit: "190" } }
  hints:
    - "A saga holds no locks between its steps."
    - "If it's refused, Ada has less than 10 or her row is locked. Run your recovery, or send less."
    - "The auditor sees 190."
