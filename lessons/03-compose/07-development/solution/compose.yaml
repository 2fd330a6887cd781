name: cafe

services:
  web:
    build: .
    init: true
    stdin_open: true
    ports:
      - "8000:5000"
    secrets: [payment_token]
    develop:
      watch:
        - { path: menu.txt, action: sync, target: /app/menu.txt }
        - { path: app.py, action: sync+restart, target: /app/app.py }
        - { path: requirements.txt, action: rebuild }

secrets:
  payment_token:
    file: ./payment_token.txt
