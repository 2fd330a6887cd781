#!/bin/sh
# Passes a new booking to the ledger, and shows all of them.
name=$(echo "${QUERY_STRING#name=}" | tr '+' '-' | tr -cd 'A-Za-z0-9-')
if ! bookings=$(wget -q -T 5 -O - "http://$LEDGER/?$name" 2>&1); then
    printf 'Status: 503 Service Unavailable\r\nContent-Type: text/plain\r\nCache-Control: no-store\r\n\r\n'
    echo "No response from the ledger at $LEDGER: $bookings"
    exit
fi
cat <<PAGE
Content-Type: text/html; charset=utf-8
Cache-Control: no-store

<!doctype html>
<title>Ferry</title>
<body style="font-family: sans-serif; padding: 1rem">
<h1>Bookings</h1>
<form><label>Name <input name="name"></label> <button>Book</button></form>
<pre>$bookings</pre>
PAGE
