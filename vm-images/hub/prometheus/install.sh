#!/bin/sh
# Makes the prom/prometheus image out of Debian's packages. Runs in the build, on the host's CPU.
# shellcheck source=/dev/null
. /common/packages.sh
install_packages
cp /context/prometheus.yml /etc/prometheus/
promtool check config /etc/prometheus/prometheus.yml
install -d -o nobody -g nogroup /prometheus
# Debian's default for the data, which counts when a Compose file replaces the command
rm -rf /var/lib/prometheus
ln -s /prometheus /var/lib/prometheus
finish
