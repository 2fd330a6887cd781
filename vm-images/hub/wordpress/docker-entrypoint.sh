#!/bin/bash
# Puts WordPress into /var/www/html at the first start, and its settings. Anything but the server just runs.
#   WORDPRESS_DB_HOST, _DB_USER, _DB_PASSWORD, _DB_NAME, _TABLE_PREFIX ...   see wp-config-docker.php
set -euo pipefail

if [[ "${1-}" == apache2* || "${1-}" == php-fpm ]]; then
    source=/usr/src/wordpress
    if [ ! -e index.php ] && [ ! -e wp-includes/version.php ]; then
        [ -z "$(ls -A)" ] || echo "WARNING: $PWD is not empty! (copying anyhow)" >&2
        echo "WordPress not found in $PWD - copying now..." >&2
        # what the student has mounted (a theme, a plugin) stays as it is
        cp -a --update=none "$source/." .
        echo "Complete! WordPress has been successfully copied to $PWD" >&2
    fi
    if [ ! -s wp-config.php ] && [ -n "${!WORDPRESS_*}" ]; then
        echo "No 'wp-config.php' found in $PWD, but 'WORDPRESS_...' variables supplied; making it of 'wp-config-docker.php'" >&2
        mapfile -t keys < <(head -c 384 /dev/urandom | base64 -w 64)
        settings=$(<wp-config-docker.php)
        for number in 1 2 3 4 5 6 7 8; do settings=${settings/"a key $number"/${keys[number - 1]}}; done
        printf '%s\n' "$settings" >wp-config.php
        [ "$(id -u)" != 0 ] || chown www-data:www-data wp-config.php
    fi
fi
exec docker-php-entrypoint "$@"
