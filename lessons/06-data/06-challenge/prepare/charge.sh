#!/bin/sh
[ $# = 2 ] || { echo "Usage: charge NUMBER AMOUNT" >&2; exit 2; }
[ ! -e /workspace/provider-down ] || { echo "charge: the provider is unavailable" >&2; exit 1; }
echo "$1 $2" >> /workspace/charges.txt
