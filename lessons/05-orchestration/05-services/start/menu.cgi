#!/bin/sh
# The canteen's page. A request for /?ada adds an order for ada.
touch /data/orders
[ -z "$QUERY_STRING" ] || echo "$QUERY_STRING" >> /data/orders
printf 'Content-Type: text/plain\r\n\r\n'
echo "Today: ${DISH:-no dish yet}"
if [ -n "$SUPPLIER_KEY" ]; then echo "Supplier key: set"; else echo "Supplier key: missing"; fi
echo "Served by: $(hostname)"
echo "Orders:"
cat /data/orders
