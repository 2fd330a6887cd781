#!/bin/sh
# Adds Maven to the openjdk image.
# shellcheck source=/dev/null
. /common/packages.sh
# Only unpacked: apt would bring back the whole JDK, which the image below has cut down.
for package in /packages/*-maven_*.deb /packages/*-lib*-java_*.deb; do dpkg-deb --extract "$package" /; done
ln -s ../share/maven/bin/mvn /usr/bin/mvn
# for `javac --release`, which most projects ask for
dpkg-deb --fsys-tarfile /packages/*-openjdk-21-jdk-headless_*.deb | tar -x -C / ".$JAVA_HOME/lib/ct.sym"
find /usr/share/doc /usr/share/man -type f ! -name copyright -delete
cp /context/settings.xml /etc/maven/settings.xml
mvn --version
echo 'class Try {}' >/tmp/Try.java
javac --release 17 /tmp/Try.java
