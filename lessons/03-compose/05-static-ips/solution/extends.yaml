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
        ipv4_address: 172.28.1.2

  seed-2:
    extends: seed-1
    hostname: seed-2
    networks:
      cassandra:
        ipv4_address: 172.28.1.3

  seed-3:
    extends: seed-1
    hostname: seed-3
    networks:
      cassandra:
        ipv4_address: 172.28.1.4

networks:
  cassandra:
    ipam:
      config:
        - subnet: 172.28.0.0/16
