# What a machine types to pass the lesson.

## step: one
docker compose up -d

## step: three
docker compose up -d --scale web=3
#: answer taken = They all want port 8000 of the machine

## step: range
#: save range.yaml as compose.yaml
docker compose up -d --scale web=3

## step: proxy
#: save proxy.yaml as compose.yaml
docker compose up -d --scale web=3

## step: lost
docker rm -f $(docker compose ps -q web | head -n 1)
docker compose up -d --scale web=3
#: answer visitors = The page as before, from one of the other two

## step: file
#: save compose.yaml
docker compose up -d
docker compose restart proxy
