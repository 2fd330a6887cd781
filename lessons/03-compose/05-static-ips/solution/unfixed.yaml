name: weather

x-node: &node
  image: busybox:1.37
  init: true
  command: sh /srv/node.sh
  environment:
    SEEDS: 172.28.1.2,172.28.1.3,172.28.1.4
  volumes:
    - ./ring:/srv:ro

services:
  seed-1:
    <<: *node
    hostname: seed-1
    networks:
      cassandra:
        ipv4_address: 172.28.1.2

  seed-2:
    <<: *node
    hostname: seed-2
    networks:
      cassandra:

  seed-3:
    <<: *node
    hostname: seed-3
    networks:
      cassandra:
        ipv4_address: 172.28.1.4

networks:
  cassandra:
    ipam:
      config:
        - subnet: 172.28.0.0/16
