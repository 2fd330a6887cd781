#!/bin/sh
# Makes the caddy image out of Debian's packages. Runs in the build, on the host's CPU.
# shellcheck source=/dev/null
. /common/packages.sh
install_packages
drop_packages libnss3-tools libnss3 libnspr4
caddy validate --config /etc/caddy/Caddyfile --adapter caddyfile
mkdir -p /config/caddy /data/caddy
finish
