#!/bin/sh
# The museum's files on the host, and the volume with the visitors' entries.
set -eu
mkdir -p /srv/office
cd /srv/office
chmod 700 .
echo "The combination of the safe is $(shuf -i 1000-9999 -n 1)." > safe.txt
echo brass-pendulum-4417 > theme.key
echo quarter-past-nine > hub-password
echo "Mina: I lost track of time." > entries-backup.txt
docker volume create guestbook
entries=$(docker volume inspect -f '{{.Mountpoint}}' guestbook)/entries.txt
[ -e "$entries" ] || install -m 644 entries-backup.txt "$entries"

# The dashboard runs the host's client. The VM's is static; a server's needs 64-bit libraries that the image lacks.
libraries=$(ldd /usr/bin/docker 2> /dev/null | awk '/\/.* \(0x/ { print $(NF - 1) }')
if [ -n "$libraries" ]; then
    base=$(docker create debian:trixie-slim)
    # shellcheck disable=SC2086 # one path on each line
    tar -chPf - --transform 's,^/,,' $libraries | docker cp - "$base:/"
    docker commit "$base" museum/dashboard
    docker rm "$base"
fi
