name: ferry

x-ferry: &ferry
  image: ferry:1
  init: true

services:
  ledger:
    <<: *ferry
    command: ledger
    networks:
      - back
    volumes:
      - bookings:/ledger-{{season}}
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:{{ledger-port}}/"]
      interval: 2s
      retries: 8

  desk:
    <<: *ferry
    command: desk
    environment:
      LEDGER: "ledger:{{ledger-port}}"
    networks:
      - back
    ports:
      - "{{port}}:8000"

  printer:
    <<: *ferry
    command: printer
    restart: unless-stopped
    depends_on:
      ledger:
        condition: service_healthy
    environment:
      LEDGER: "ledger:{{ledger-port}}"
    networks:
      - back

  gate:
    <<: *ferry
    command: gate
    {{gate-key}}: gate
    networks:
      - front
    ports:
      - "9{{pier}}1:8000"

networks:
  front:
  back:

volumes:
  bookings:
