# shellcheck shell=sh
set -eu
[ ! -d /opt/kubernetes ] || exit 0
mount -t tmpfs tmpfs /var/lib/docker/tmp
trap 'umount -l /var/lib/docker/tmp' EXIT
docker pull -q @ETCD_IMAGE@
docker pull -q @IMAGE@
cp -alf "$(docker image inspect -f '{{.GraphDriver.Data.UpperDir}}' @IMAGE@)/opt/kubernetes" /var/lib/docker/
docker rmi @IMAGE@
ln -s /var/lib/docker/kubernetes /opt/
