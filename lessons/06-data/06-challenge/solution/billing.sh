# shellcheck shell=sh
# sh billing.sh TOPIC
topic=$1

# kcat commits what it has printed, so an order has to be kept until it is paid.
kcat -b kafka1 -m 60 -G billing -X auto.offset.reset=earliest -e -q -u "$topic" >> inbox.txt
touch paid.txt
while read -r number _ amount; do
    grep -qxF "$number" paid.txt && continue
    charge "$number" "$amount" && echo "$number" >> paid.txt
done < inbox.txt
