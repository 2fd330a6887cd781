name: tickets

services:
  web:
    build: .
    scale: 4

  proxy:
    image: nginx:1.26
    ports:
      - "8000:80"
    volumes:
      - ./proxy:/etc/nginx/conf.d:ro
    depends_on:
      - web
