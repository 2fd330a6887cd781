name: redis

services:
  redis-1:
    image: redis:8
    container_name: redis-1
    # appendonly: each order goes to the disk
    # hz: less housekeeping, for a slow processor
    command: >-
      --appendonly yes --hz 2 --repl-diskless-sync-delay 0
    networks:
      default: { ipv4_address: 172.30.0.1 }

  redis-2:
    image: redis:8
    container_name: redis-2
    command: >-
      --appendonly yes --hz 2 --repl-diskless-sync-delay 0
      --replicaof 172.30.0.1 6379
    depends_on: [redis-1]
    networks:
      default: { ipv4_address: 172.30.0.2 }

  sentinel:
    image: redis:8
    container_name: sentinel
    # Sentinel writes to its file, so it gets a copy.
    command: >-
      sh -c 'cp -n /etc/sentinel.conf .;
      exec redis-sentinel sentinel.conf'
    volumes:
      - ./sentinel.conf:/etc/sentinel.conf:ro
    depends_on: [redis-2]
    networks:
      default: { ipv4_address: 172.30.0.3 }

# Sentinel knows the servers by their addresses.
networks:
  default:
    name: redis
    ipam:
      config:
        - { subnet: 172.30.0.0/24, gateway: 172.30.0.254 }
