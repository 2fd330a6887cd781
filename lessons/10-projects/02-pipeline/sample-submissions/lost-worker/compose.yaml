x-timing: &timing
  interval: 5m
  timeout: 1m
  start_period: 20m
  start_interval: 10s

x-trips: &trips ./data:/data:ro

services:
  master:
    image: apache/spark:4.0.1
    command: /opt/spark/bin/spark-class org.apache.spark.deploy.master.Master --host master
    environment:
      SPARK_DAEMON_MEMORY: 64m
    ports:
      - "8080:8080"
    healthcheck:
      test: ["CMD", "bash", "-c", ": > /dev/tcp/master/8080"]
      <<: *timing

  worker:
    image: apache/spark:4.0.1
    command: /opt/spark/bin/spark-class org.apache.spark.deploy.worker.Worker --cores 1 --memory 256m spark://localhost:7077
    environment:
      SPARK_DAEMON_MEMORY: 64m
    volumes:
      - *trips
    depends_on:
      master:
        condition: service_healthy

  cassandra:
    image: cassandra:5.0
    environment:
      CASSANDRA_NUM_TOKENS: 1
    volumes:
      - tables:/var/lib/cassandra
    healthcheck:
      test: ["CMD", "bash", "-c", ": > /dev/tcp/cassandra/9042"]
      <<: *timing

  notebook:
    build: spark
    command: jupyter lab --ip 0.0.0.0
    environment:
      JUPYTER_TOKEN: ${JUPYTER_TOKEN:?}
    ports:
      - "8888:8888"
    volumes:
      - *trips
      - notebooks:/opt/spark/work-dir

  job:
    build: spark
    profiles: [batch]
    command: sh -c 'exec /opt/spark/bin/spark-submit --master spark://master:7077 --conf spark.driver.host=$$(hostname -i) /job/job.py'
    volumes:
      - *trips
      - ./job:/job:ro
      - ./schema.cql:/schema.cql:ro
    depends_on:
      worker:
        condition: service_started
      cassandra:
        condition: service_healthy

  api:
    build: api
    ports:
      - "8000:8000"

volumes:
  tables:
  notebooks:
