services:
  web:
    build: .
    platform: linux/amd64
    ports:
      - "127.0.0.1:8000:80"
    volumes:
      - /workspace/site:/www:ro
