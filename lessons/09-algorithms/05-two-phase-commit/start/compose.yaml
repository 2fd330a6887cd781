name: ledger

x-server: &server
  image: postgres:17
  # PostgreSQL allows no prepared transactions unless it is told to.
  command: postgres -c max_prepared_transactions=20
  environment:
    POSTGRES_HOST_AUTH_METHOD: trust
  healthcheck:
    test: ["CMD", "pg_isready", "-h", "127.0.0.1"]
    interval: 1m
    timeout: 30s
    start_period: 5m
    start_interval: 3s

services:
  north:
    <<: *server
    container_name: north
    volumes:
      - ./north.sql:/docker-entrypoint-initdb.d/accounts.sql:ro

  south:
    <<: *server
    container_name: south
    volumes:
      - ./south.sql:/docker-entrypoint-initdb.d/accounts.sql:ro
