# What a machine types to pass the lesson.

## step: timeout
docker compose up -d
until curl -s localhost:8000; do sleep 1; done
curl -s -d 10 localhost:8000
docker kill -s STOP bank
curl -sS --max-time 2 -d 10 localhost:8000 || true
docker kill -s CONT bank
#: answer after = two

## step: retry
docker kill -s STOP bank
curl -sS --max-time 2 --retry 2 -d 10 localhost:8000 || true
docker kill -s CONT bank
#: answer retried = 3

## step: generals
#: answer enough = none

## step: keys
#: save bank.py

## step: model
#: answer nodes = recovery
#: answer timing = asynchronous
