# shellcheck shell=sh
# sh billing.sh TOPIC
topic=$1

kcat -b kafka1 -m 60 -G billing -X auto.offset.reset=earliest -e -q "$topic" | while read -r number _ amount; do
    grep -qsxF "$number" paid.txt && continue
    charge "$number" "$amount" && echo "$number" >> paid.txt
done
