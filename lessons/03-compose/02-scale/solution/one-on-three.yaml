name: tickets

services:
  web:
    build: .
    ports:
      - "8001:8000"
      - "8002:8000"
      - "8003:8000"
