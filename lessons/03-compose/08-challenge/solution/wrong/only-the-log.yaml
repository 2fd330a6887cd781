services:
  ledger:
    healthcheck: { test: "/bin/nc -z 127.0.0.1 {{ledger-port}}", interval: 12s }
  printer:
    restart: always
    depends_on:
      ledger: { condition: service_healthy }
    command: [sh, -c, "echo printer: connected; exec sleep infinity"]
