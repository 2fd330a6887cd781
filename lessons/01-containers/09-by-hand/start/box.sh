# shellcheck shell=sh
# Usage: sh box.sh COMMAND [ARGUMENT...]
chroot /srv/box "$@"
