# shellcheck shell=sh
# sh billing.sh TOPIC
topic=$1

kcat -b kafka1 -m 60 -G billing -X auto.offset.reset=earliest -e -q "$topic" |
    while read -r number customer amount; do
        echo "Charging $customer for order $number"
        charge "$number" "$amount"
    done
