services:
  ledger:
    healthcheck: { test: "/bin/nc -z 127.0.0.1 {{ledger-port}}", interval: 2s }
  printer:
    restart: always
    depends_on:
      ledger: { condition: service_healthy }
