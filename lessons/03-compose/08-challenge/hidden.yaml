desk:
  expect:
    - script:
        name: a booking on port {{port}} that reaches the running ledger
        reads: false
        timeout: 120
        run: |
          name=test-$$-$(date +%s)
          curl -fs -m 20 --retry 3 -o /dev/null "http://localhost:{{port}}/?name=$name"
          for ledger in $(docker ps -q -f label=com.docker.compose.project=ferry -f label=com.docker.compose.service=ledger); do
            docker exec "$ledger" grep -q "$name" /ledger-{{season}}/bookings && exit 0
          done
          echo "A booking on port {{port}} does not reach the ledger."
          exit 1

printer:
  expect:
    - script:
        name: the vendor's printer, started by Compose
        scratch: compose
        timeout: 300
        helpers: checks.sh
        texts: { ledger_program: ledger, printer_program: printer }
        run: |
          grep -q service_healthy "$COMPOSE_FILE" || fail "Nothing waits for the ledger."
          mark=$(date +%s%N)
          skip_loading
          use_program printer "$(printf %s "$printer_program" | sed "s/connected to the ledger/& $mark/")"
          compose up -d printer || fail "Compose cannot start the printer."
          retry 40 logged printer 'printer: connected' 1 && logged printer "$mark" 1 || fail "The vendor's program printer does not connect to the ledger."
  wrong:
    - name: a command that only prints the printer's log line
      run: ["#: save wrong/only-the-log.yaml as compose.override.yaml"]
      code: script.failed
      undo: ["rm compose.override.yaml"]
