name: airport

x-member: &member
  image: etcd:3.5
  # Drop a dead connection early. Otherwise TCP retries less and
  # less often, and a healed link can stay silent for minutes.
  sysctls: { net.ipv4.tcp_retries2: 5 }
  environment:
    ETCD_INITIAL_CLUSTER: "etcd-1=http://10.93.0.1:2380,\
      etcd-2=http://10.93.0.2:2380,\
      etcd-3=http://10.93.0.3:2380"
    ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
    # Milliseconds: five times the defaults, for a slow machine.
    ETCD_HEARTBEAT_INTERVAL: 500
    ETCD_ELECTION_TIMEOUT: 5000

services:
  etcd-1:
    <<: *member
    container_name: etcd-1
    networks: { default: { ipv4_address: 10.93.0.1 } }
    command: >-
      --name etcd-1
      --initial-advertise-peer-urls http://10.93.0.1:2380
      --advertise-client-urls http://10.93.0.1:2379

  etcd-2:
    <<: *member
    container_name: etcd-2
    networks: { default: { ipv4_address: 10.93.0.2 } }
    command: >-
      --name etcd-2
      --initial-advertise-peer-urls http://10.93.0.2:2380
      --advertise-client-urls http://10.93.0.2:2379

  etcd-3:
    <<: *member
    container_name: etcd-3
    networks: { default: { ipv4_address: 10.93.0.3 } }
    command: >-
      --name etcd-3
      --initial-advertise-peer-urls http://10.93.0.3:2380
      --advertise-client-urls http://10.93.0.3:2379

networks:
  default:
    ipam:
      config: [{ subnet: 10.93.0.0/24, gateway: 10.93.0.254 }]
