name: bakery

services:
  store:
    image: busybox:1.37
    init: true
    command: sh /srv/store.sh
    volumes:
      - ./store:/srv:ro
    healthcheck:
      test: wget -qO- http://store:9000/recipes.txt | grep -q "rye bread" || exit 1
      interval: 2s
      retries: 15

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
