# shellcheck shell=sh
# One connection of the git:// protocol, for the only repository. The request begins with its length, in hexadecimal.
length=$(dd bs=1 count=4 2>/dev/null)
dd bs=1 count=$((0x$length - 4)) of=/dev/null 2>/dev/null
exec git upload-pack /srv/git/cafe.git
