# shellcheck shell=sh
# Replaces Debian's program `node` with node.c, which starts from a snapshot and has a relinked libnode to itself.
own=/usr/local/libexec/drydock
mkdir -p $own
mv /usr/lib/i386-linux-gnu/libnode.so.* $own
# an upgrade of Debian's packages leaves all of it alone
dpkg-divert --local --no-rename /usr/bin/node

compile() { gcc -O2 -Wall -Wextra -Werror "$@"; }
compile -no-pie -DSNAPSHOT="\"$own/node.snapshot\"" -Wl,-rpath,$own -o /usr/bin/node /start/node.c $own/libnode.so.*
compile -shared -fPIC -o /tmp/default-snapshot.so /start/default-snapshot.c
compile -o /tmp/relink /start/relink.c -lZydis

# before relinking, while libnode's functions can still be replaced
touch /tmp/empty.js
LD_PRELOAD=/tmp/default-snapshot.so node --snapshot-blob $own/node.snapshot --build-snapshot /tmp/empty.js
/tmp/relink $own/libnode.so.* "$(nm /usr/bin/node | awk '$3 == "libnode_got" { print $1 }')"

# The compiler leaves, with all that came only for it. The base's packages stay.
marks=Dir::State::extended_states=/tmp/marks
for file in /packages/*.deb; do dpkg-deb --field "$file" Package; done | grep -vx -e nodejs -e libsqlite3-0 | xargs apt-mark -qq -o $marks auto
apt-get -qq -y -o $marks -o APT::AutoRemove::RecommendsImportant=0 -o APT::AutoRemove::SuggestsImportant=0 -o Dpkg::Use-Pty=0 autopurge
