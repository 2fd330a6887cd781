# shellcheck shell=sh
# sh billing.sh TOPIC
topic=$1

mkdir -p paid
kcat -b kafka1 -m 60 -C -t "$topic" -e -q | while read -r number _ amount; do
    [ ! -e "paid/$number" ] || continue
    until charge "$number" "$amount"; do :; done
    touch "paid/$number"
done
