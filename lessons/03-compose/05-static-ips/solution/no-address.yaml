name: weather

services:
  seed-1:
    image: busybox:1.37
    init: true
    hostname: seed-1
    command: sh /srv/node.sh
    environment:
      SEEDS: 172.28.1.2,172.28.1.3,172.28.1.4
    volumes:
      - ./ring:/srv:ro
    networks:
      cassandra:

networks:
  cassandra:
