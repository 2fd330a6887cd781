# What a machine types to pass the lesson.

## step: kernel
docker run --rm busybox uname -r
#: answer kernel = On the kernel of the machine

## step: process
docker run -d --name results busybox httpd -f -p 80
pkill -9 httpd
docker wait results
#: answer killed = It exits, because it was that process

## step: namespaces
docker start results
#: answer own = A host name | A list of processes | Network ports

## step: memory
docker exec results free -m
#: answer free = That of the whole machine

## step: second
docker run -d --name members busybox httpd -f -p 80

## step: decide
docker rm -f results members
#: answer wish = A program that runs only on Windows, on this Linux server
