#!/bin/sh
# Lets the default server listen on IPv6 too, unless default.conf is the user's own.
set -e
settings=/etc/nginx/conf.d/default.conf

# env: for root, the -w of BusyBox's shell is true on a read-only file system too.
if [ ! -f /proc/net/if_inet6 ]; then
    outcome="ipv6 not available"
elif [ ! -f $settings ]; then
    outcome="$settings is not a file or does not exist"
elif ! env test -w $settings; then
    outcome="can not modify $settings (read-only file system?)"
elif cmp -s $settings /usr/share/nginx/default.conf; then
    sed '/listen  *80;/a\    listen  [::]:80;' /usr/share/nginx/default.conf >$settings
    outcome="Enabled listen on IPv6 in $settings"
elif grep -qF '[::]:80;' $settings; then
    outcome="IPv6 listen already enabled"
else
    outcome="$settings differs from the packaged version"
fi
[ -n "${NGINX_ENTRYPOINT_QUIET_LOGS-}" ] || echo "${0##*/}: info: $outcome"
