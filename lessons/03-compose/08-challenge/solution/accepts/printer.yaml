services:
  desk:
    depends_on:
      ledger: { condition: service_healthy }
    environment: ["LEDGER=books:{{ledger-port}}"]
    networks: [front, back]
    ports: [{ target: 8000, published: "{{port}}" }]
  ledger:
    networks:
      back: { aliases: [books] }
    volumes: ["./data:/ledger-{{season}}"]
    healthcheck: { test: "/bin/nc -z 127.0.0.1 {{ledger-port}}", interval: 1s, start_period: 30s }
  printer:
    restart: on-failure
    depends_on: [desk]
