# What a machine types to pass the lesson.

## step: up
docker compose up -d
#: answer missing = A container that answers to the name redis

## step: redis
#: save step-redis.yaml as compose.yaml
#: answer second-up = It leaves web running and creates redis
docker compose up -d
until docker exec stall-redis-1 redis-cli ping; do sleep 1; done

## step: look
docker compose exec redis redis-cli set visitors 100

## step: lost
docker compose down
docker compose up -d
#: answer where = In a volume that no container uses any more

## step: volume
#: save compose.yaml
docker compose up -d
until docker compose exec redis redis-cli set visitors 500; do sleep 1; done
docker compose down
docker compose up -d
until docker exec stall-redis-1 redis-cli ping; do sleep 1; done

## step: tidy
docker compose down --volumes
docker network rm stall_default
#: answer left = The volume
