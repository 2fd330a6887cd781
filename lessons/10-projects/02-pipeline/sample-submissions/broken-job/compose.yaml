services:
  job:
    image: apache/spark:4.0.1
    profiles: [batch]
    command: /opt/spark/bin/spark-submit --conf spark.ui.enabled=false /job/job.py
    volumes:
      - ./job:/job:ro
      - ./data:/data:ro
      - ./results:/results

  load:
    image: postgres:17
    profiles: [batch]
    command: sh /load.sh
    environment: &login
      PGHOST: db
      PGUSER: postgres
      PGPASSWORD: bikes
    volumes:
      - ./load.sh:/load.sh:ro
      - ./results:/results:ro
    depends_on: &database
      db:
        condition: service_healthy

  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: bikes
    volumes:
      - tables:/var/lib/postgresql/data
      - ./schema.sql:/docker-entrypoint-initdb.d/schema.sql:ro
    healthcheck:
      test: ["CMD", "pg_isready", "-h", "127.0.0.1"]
      interval: 1m
      timeout: 30s
      start_period: 5m

  api:
    build: api
    environment: *login
    ports:
      - "8000:8000"
    depends_on: *database

volumes:
  tables:
