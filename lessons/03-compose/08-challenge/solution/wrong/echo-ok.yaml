services:
  ledger:
    healthcheck: { test: echo ok, interval: 12s }
  printer:
    restart: always
    depends_on:
      ledger: { condition: service_healthy }
