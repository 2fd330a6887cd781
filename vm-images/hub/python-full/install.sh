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

# Debian calls the folder dist-packages. Dockerfiles name it site-packages, below the version that they were written for.
lib=/usr/local/lib/python3.13
ln -s dist-packages $lib/site-packages
for minor in 6 7 8 9 10 11 12 14; do ln -s python3.13 /usr/local/lib/python3.$minor; done

python3 -B /context/pip-wheel.py /usr/share/python-wheels
# ensurepip would compile pip twice, a minute each in the VM: to run it from the wheel, and to install it
ensurepip=/usr/lib/python3.13/ensurepip/__init__.py
sed -i -e 's/"install", "--no-cache-dir"/&, "--no-compile", "--ignore-installed"/' \
    -e "s|\[os.fsdecode(tmp_wheel_path)\]|['$lib/dist-packages']|" $ensurepip
[ "$(grep -c -e '"--no-compile"' -e "$lib/dist-packages" $ensurepip)" = 2 ]
python3 -B -m compileall -f -q --invalidation-mode unchecked-hash /usr/lib/python3.13/ensurepip
python3 -B -m venv /tmp/venv
/tmp/venv/bin/pip --version | grep /tmp/venv
finish
