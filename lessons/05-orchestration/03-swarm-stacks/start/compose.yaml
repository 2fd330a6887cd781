services:
  web:
    image: busybox
    command: sh /shop.sh
    environment:
      VERSION: "1"
    configs:
      - source: script
        target: /shop.sh
    ports:
      - "8000:80"
    stop_grace_period: 1s
    deploy:
      replicas: 2
      update_config:
        parallelism: 1
        delay: 15s
        monitor: 20s

  payments:
    image: busybox
    command: sleep 365d # stands in for the payment software
    environment:
      PAYMENT_KEY: not-a-real-key
    stop_grace_period: 1s
    deploy:
      placement:
        constraints: [node.hostname == node1]

configs:
  script:
    file: ./shop.sh
