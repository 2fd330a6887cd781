services:
  ledger:
    volumes: ["/ledger-{{season}}"]
