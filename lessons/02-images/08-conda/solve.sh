# What a machine types to pass the lesson.

## step: build
docker build -t river .
#: answer version = newest

## step: pin
#: save environment.yml
docker build -t river .

## step: activate
#: answer exec = missing

## step: lock
docker run --rm river micromamba env export -n base > environment.lock.yml
#: save Dockerfile
docker build -t river .
#: answer covers = base
