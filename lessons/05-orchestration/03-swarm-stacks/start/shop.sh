#!/bin/sh
# The ticket shop. VERSION stands in for the tag of an image, so that there is nothing to build.
if [ "$VERSION" = 3 ] && [ -z "$CURRENCY" ]; then
    echo "Cannot start: CURRENCY is not set" >&2
    exit 1
fi
mkdir -p /www
echo "Ticket shop, version $VERSION" > /www/index.html
exec httpd -f -h /www
