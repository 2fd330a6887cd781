#!/bin/sh
# Adds to the slim image what Dockerfiles expect of the full one. Runs in the build, on the host's CPU.
# shellcheck source=/dev/null
. /common/packages.sh
install_packages
drop_packages libasan8 libubsan1 libitm1 libcc1-0 libgprofng0 git-man
rm -f /usr/lib/gcc/i686-linux-gnu/14/lib*san*.a /usr/libexec/gcc/i686-linux-gnu/14/lto1 /usr/bin/*lto-dump*
find /usr/lib \( -name 'libpython3*.a' -o -name libcrypto.a -o -name libssl.a \) -delete
# debian.lab's records of some packages differ, so apt would take them for upgrades. Below 100, what is installed stays.
printf 'Package: *\nPin: origin debian.lab\nPin-Priority: 99\n' >/etc/apt/preferences.d/keep-installed

python3 -B -m venv /tmp/venv
/tmp/venv/bin/pip --version | grep /tmp/venv
finish
