# What a machine types to pass the lesson.

## step: desk
#: save desk.yaml as compose.yaml
docker compose up -d

## step: bookings
#: save bookings.yaml as compose.yaml

## step: printer
#: save printer.yaml as compose.yaml

## step: gates
#: save compose.yaml
docker compose up -d gate
