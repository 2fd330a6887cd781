## step: socket
#: answer reach = Yes, by asking the engine to mount it
docker run -d --name dashboard -v /var/run/docker.sock:/var/run/docker.sock:ro -v /usr/bin/docker:/usr/bin/docker:ro museum/dashboard sleep infinity
docker exec dashboard docker run --rm -v /srv/office:/office:ro busybox:1.37 cat /office/safe.txt
docker rm -f dashboard

## step: user
#: answer sign = No, the volume's files still belong to root
#: save user.Dockerfile as Dockerfile
docker build -q -t guestbook . && sh run.sh
docker run --rm -v guestbook:/data busybox:1.37 chown -R 10001:10001 /data

## step: capabilities
#: answer root = No, the kernel refuses
#: save capabilities.sh as run.sh
sh run.sh

## step: read-only
#: save read-only.sh as run.sh
sh run.sh

## step: secret
#: answer argument = Yes, in the image's history
#: save secret.Dockerfile as Dockerfile
docker build -q -t guestbook --secret id=theme,src=/srv/office/theme.key .

## step: digest
docker login -u clockmuseum --password-stdin < /srv/office/hub-password
docker tag guestbook clockmuseum/guestbook:1.0
docker push clockmuseum/guestbook:1.0
sed -i "s|^image=.*|image=$(docker image inspect -f '{{index .RepoDigests 0}}' guestbook)|" run.sh
sh run.sh
