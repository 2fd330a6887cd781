services:
  departures:
    image: busybox
    working_dir: /tmp
    command: ["sh", "-c", "echo 'Departures: line {{line}}' > index.html; exec httpd -f -p {{app-port}}"]
    ports:
      - "8000:80"
    stop_grace_period: 1s

  announcer:
    image: busybox
    command: ["sh", "-c", "cat /run/secrets/radio_key > /dev/null && exec sleep 365d"]
    stop_grace_period: 1s
    deploy:
      placement:
        constraints: [node.hostname == node1]
      restart_policy:
        max_attempts: 1

  planner:
    image: busybox
    command: sleep 365d
    stop_grace_period: 1s
    deploy:
      placement:
        constraints: [node.labels.room == {{room}}]
