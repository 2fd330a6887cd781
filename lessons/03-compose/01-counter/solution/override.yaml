services:
  web:
    networks: { counter-net: {} }
  redis:
    networks: { counter-net: {} }
    volumes:
      - { type: volume, source: counter-vol, target: /data/ }

networks: { counter-net: {} }
volumes: { counter-vol: {} }
