#!/bin/sh
# Adds Cassandra to the openjdk image.
# shellcheck source=/dev/null
. /common/packages.sh
install_packages
useradd --system --uid 999 --user-group --home-dir /var/lib/cassandra cassandra
install -d /opt/cassandra/bin /opt/cassandra/lib /etc/cassandra/triggers
install -d -o cassandra -m 1777 /var/lib/cassandra
install -m 644 /context/conf/* /etc/cassandra/
cd /opt/cassandra || exit
install -m 755 /context/bin/* bin/
install -m 644 /context/jars/*.jar lib/
test -f "lib/cassandra-all-$VERSION.jar"

python3 -m zipfile -e /context/wheels/cqlsh-*.whl pylib
install -m 644 /context/cqlsh_server.py pylib/
# Cassandra's own build writes this file. Without it, cqlsh warns of every patch release.
echo "version = '$VERSION'" >pylib/cqlshlib/serverversion.py
# The layer's files get another time, so compiled modules must not depend on it.
python3 -m compileall -fq --invalidation-mode unchecked-hash pylib /usr/lib/python3*

javac -proc:none -cp 'lib/*' -d /tmp/classes /context/java/*.java
mkdir -p /tmp/classes/META-INF/services
echo drydock.LocalJmx >/tmp/classes/META-INF/services/javax.management.remote.JMXConnectorProvider
jar --create --file lib/drydock.jar -C /tmp/classes .
chmod 644 lib/drydock.jar
# The class archive records the jars' order and times. In the layer, every file has the time of the image below.
touch -r /etc/debian_version lib/*
printf -- '-cp %s\n' "$(printf '%s\n' /opt/cassandra/lib/*.jar | paste -sd:)" >classpath
bash /context/list-classes.sh /tmp/classes.list
java @classpath -Xshare:dump -XX:SharedClassListFile=/tmp/classes.list -XX:SharedArchiveFile=classes.jsa >/dev/null
rm -rf /root/.cassandra
