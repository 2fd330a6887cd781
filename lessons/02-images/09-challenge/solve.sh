# What a machine types to pass the lesson.

## step: configure
#: save configure.Dockerfile as Dockerfile

## step: shrink
#: save shrink.Dockerfile as Dockerfile

## step: cache
#: save cache.Dockerfile as Dockerfile

## step: publish
echo "{{leak-file}}" > .dockerignore
docker build -t "ferry{{line}}/board:1.{{release}}" .
echo high-tide | docker login -u "ferry{{line}}" --password-stdin
docker push "ferry{{line}}/board:1.{{release}}"
