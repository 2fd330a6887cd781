name: bakery

services:
  store:
    image: busybox:1.37
    init: true
    command: sh /srv/store.sh
    volumes:
      - ./store:/srv:ro
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:9000/recipes.txt"]
      interval: 1s
      retries: 2

  api:
    image: busybox:1.37
    init: true
    command: sh /srv/api.sh
    volumes:
      - ./api:/srv:ro
    ports:
      - "8000:8000"
    depends_on:
      store:
        condition: service_healthy
