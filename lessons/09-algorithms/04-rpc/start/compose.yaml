name: rpc

services:
  bank:
    image: python:3.13-slim
    container_name: bank
    command: python /app/bank.py
    stop_signal: SIGKILL
    ports:
      - "8000:8000"
    volumes:
      - .:/app:ro
      - data:/data

volumes:
  data:
