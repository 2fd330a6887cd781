services:
  api:
    command: flask run --debug --host 0.0.0.0 --port 8000
    volumes:
      - ./api:/app:ro
