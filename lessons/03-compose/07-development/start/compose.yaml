name: cafe

services:
  web:
    build: .
    init: true
    stdin_open: true
    ports:
      - "8000:5000"
    environment:
      PAYMENT_TOKEN: tok-demo-4711
    develop:
      watch:
        - { path: menu.txt, action: sync, target: /app/menu.txt }
        - { path: app.py, action: sync+restart, target: /app/app.py }
        - { path: requirements.txt, action: rebuild }
