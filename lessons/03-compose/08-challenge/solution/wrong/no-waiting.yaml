services:
  ledger:
    healthcheck: { test: "/bin/nc -z 127.0.0.1 {{ledger-port}}", interval: 1s, retries: 30 }
  printer:
    command: sh -c 'sleep 12; exec printer'
    restart: always
    depends_on: [ledger]
