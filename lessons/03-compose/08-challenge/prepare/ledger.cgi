#!/bin/sh
# "/" lists the bookings; "/?Ada" adds one first.
bookings="/ledger-{{season}}/bookings"
name=$(echo "$QUERY_STRING" | tr -cd 'A-Za-z0-9-')
[ -z "$name" ] || echo "$name" >> "$bookings"
printf 'Content-Type: text/plain\r\n\r\n'
cat "$bookings"
