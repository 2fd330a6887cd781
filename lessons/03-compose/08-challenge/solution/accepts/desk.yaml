services:
  desk:
    environment: ["LEDGER=books:{{ledger-port}}"]
    networks: [front, back]
    ports: [{ target: 8000, published: "{{port}}" }]
  ledger:
    networks:
      back: { aliases: [books] }
