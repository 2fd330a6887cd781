#!/bin/sh
# Makes the image of HDFS.
# shellcheck source=/dev/null
. /common/packages.sh
install_packages
trust_only_the_sandbox_in_java
useradd --uid 1000 --home-dir /opt/hadoop hadoop
install -d /opt/hadoop/bin /opt/hadoop/etc /opt/hadoop/lib /opt/hadoop/libexec /opt/hadoop/share
install -d -m 777 /etc/hadoop /data /var/log/hadoop
# Tutorials mount and edit files in both places. The tools do not start without core-site.xml.
ln -s /etc/hadoop /opt/hadoop/etc/hadoop
for site in core hdfs mapred yarn; do printf '<?xml version="1.0"?>\n<configuration>\n</configuration>\n' >/etc/hadoop/$site-site.xml; done
echo '# The scripts hdfs and hadoop read this file. Export variables such as HADOOP_OPTS here.' >/etc/hadoop/hadoop-env.sh
echo localhost >/etc/hadoop/workers
# starter.sh writes them as whichever user the container has
chmod 666 /etc/hadoop/*
install -m 755 /context/starter.sh /opt/
cd /opt/hadoop || exit
install -m 755 /context/bin/* bin/
install -m 755 /context/daemon libexec/
install -m 644 /context/jvm.options .
install -m 644 /context/log4j.properties share/
install -m 644 /context/jars/*.jar lib/
# Maven has the web interfaces only in this jar.
(cd share && jar --extract --file "../lib/hadoop-hdfs-$VERSION-tests.jar" webapps)
rm lib/*-tests.jar
javac -proc:none -cp 'lib/*' -d /tmp/classes /context/ToolServer.java
jar --create --file lib/drydock.jar -C /tmp/classes .
chmod 644 lib/drydock.jar

# Not the runtime of the image openjdk: Hadoop's login needs jdk.security.auth, and nothing here needs a compiler.
link_java --add-modules java.se,jdk.crypto.ec,jdk.management,jdk.naming.dns,jdk.net,jdk.security.auth,jdk.unsupported,jdk.zipfs \
    --no-man-pages --no-header-files --output /tmp/jre
rm -rf /tmp/jre/legal
perl /context/archive-lambdas.pl /tmp/jre/lib/modules
ln -sf /etc/ssl/certs/java/cacerts /tmp/jre/lib/security/cacerts
drop_packages openjdk-21-jdk-headless libnss3 libnspr4 libpcsclite1
rm -rf "$JAVA_HOME" /etc/java-21-openjdk /etc/.java
mv /tmp/jre "$JAVA_HOME"

# The class archive records the jars' order and times. In the layer, every file has the time of the image below.
touch -r /etc/debian_version lib/*
printf '%s\n' /opt/hadoop/lib/*.jar | paste -sd: >classpath
bash /context/list-classes.sh /tmp/classes.list
java -cp "$(cat classpath)" -Xshare:dump -XX:SharedClassListFile=/tmp/classes.list -XX:SharedArchiveFile=classes.jsa >/dev/null
HADOOP_OPTS=-Xshare:on hdfs version
