#!/bin/sh
# The ticket shop. It reports that it can take customers by serving /ready.
echo "Tickets, version $VERSION, from $(hostname)" > /var/www/index.html
echo yes > /var/www/ready
exec httpd -f -p 8080 -h /var/www
