#!/bin/sh
printf 'Content-Type: text/plain\r\n\r\n'
echo "4.50 (price from $(hostname))"
