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
      - {{storage-prefix}}/ledger-{{season}}

  desk:
    <<: *ferry
    command: desk
    environment:
      LEDGER: "{{link-host}}:{{ledger-port}}"
    networks:
      - {{link-network}}
    ports:
      - "8000:80"

  printer:
    <<: *ferry
    command: printer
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
