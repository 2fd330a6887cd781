# Makes the node image out of Debian's packages and npm's own. Runs in the build, on the host's CPU.
. /common/packages.sh
install_packages
cp /icu/libicudata.so /usr/lib/i386-linux-gnu/libicudata.so.*.*
sh -eu /start/build-node.sh
drop_packages node-corepack
rm -rf /usr/share/nodejs/@types /usr/share/nodejs/undici-types /usr/share/systemtap

# Debian's npm is 380 packages; npm's own is one, the same program
npm=/usr/local/lib/node_modules/npm
mkdir -p $npm
tar -xzf /npm/npm.tgz -C $npm --strip-components=1 --no-same-owner
# npm's own words for a version that node.lab lacks do not say what there is
mv $npm/node_modules/npm-pick-manifest/lib/index.js $npm/node_modules/npm-pick-manifest/lib/usual.js
cp /pick-manifest.js $npm/node_modules/npm-pick-manifest/lib/index.js
cp -r /sandbox $npm/sandbox
echo 'require("../../../../sandbox/npm.js")(module.exports)' >>$npm/node_modules/@npmcli/arborist/lib/index.js
mkdir /opt/yarn
tar -xzf /npm/yarn.tgz -C /opt/yarn --strip-components=1 --no-same-owner
sed -n "s/.*YARN_REGISTRY = '\(.*\)';/\"\1\/\"/p" /opt/yarn/lib/cli.js | grep https >$npm/sandbox/yarn-registry.json
# a copy, because `npm install -g npm` replaces npm's folder
cp -r $npm/sandbox /opt/yarn/sandbox
ln -s $npm/node_modules /opt/yarn/sandbox/node_modules
chmod 755 /opt/yarn/sandbox/yarn.js
for name in yarn yarnpkg; do ln -s /opt/yarn/sandbox/yarn.js /usr/local/bin/$name; done
# sqlite3 downloads its addon, and has none for 32-bit x86. Its installer looks in this folder first.
mkdir -p /tmp/addon/build/Release /usr/local/share/prebuilds
dpkg-deb --extract /npm/node-sqlite3_*.deb /tmp/sqlite3
find /tmp/sqlite3 -type f -name node_sqlite3.node -exec cp {} /tmp/addon/build/Release \;
tar -czf /usr/local/share/prebuilds/sqlite3-v5.1.7-napi-v6-linux-ia32.tar.gz -C /tmp/addon build/Release/node_sqlite3.node
# the part of node-gyp in Python, which this image has not; and what only people and debuggers read
rm -rf $npm/docs $npm/man $npm/node_modules/node-gyp/gyp
find /usr/share/nodejs $npm -name '*.map' -delete -o -name '*.d.ts' -delete -o -name '*.md' -delete
ln -s ../lib/node_modules/npm/bin/npm-cli.js /usr/local/bin/npm
ln -s ../lib/node_modules/npm/bin/npx-cli.js /usr/local/bin/npx
# for scripts that begin with #!/usr/local/bin/node
ln -s /usr/bin/node /usr/local/bin/node
cat >$npm/npmrc <<'CONF'
prefix=/usr/local
registry=http://node.lab/
audit=false
fund=false
update-notifier=false
progress=false
CONF
node /start/edit-npm.js
node /start/rehearse-npm.js
mkdir /usr/etc
cat >/usr/etc/yarnrc <<'CONF'
registry "http://node.lab/"
disable-self-update-check true
network-timeout 600000
CONF
# for `USER node`, as Dockerfiles expect it
useradd --uid 1000 --user-group --create-home --shell /bin/bash node
# debian.lab's npm and yarn have the same files, so adding and removing them would delete these. The epoch prevents an upgrade to them.
for name in npm yarn; do
    printf '%s\n' "Package: $name" 'Status: install ok installed' 'Maintainer: Drydock' 'Architecture: i386' \
        "Version: 1:$($name --version)" 'Description: part of this image' '' >>/var/lib/dpkg/status
    touch /var/lib/dpkg/info/$name.list
done
finish
npm --version
[ "$(yarn config get registry)" = http://node.lab/ ]
rm -rf /tmp/* /usr/local/share/.cache
node -p 'new Intl.DateTimeFormat("de", { dateStyle: "long", timeZone: "Europe/Berlin" }).format(0)' | grep 'Januar 1970'
