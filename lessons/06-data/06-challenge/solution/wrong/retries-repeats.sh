# shellcheck shell=sh
# sh billing.sh TOPIC
touch paid.txt unpaid.txt
mv unpaid.txt earlier.txt
pay() { if charge "$1" "$2"; then echo "$1" >> paid.txt; else echo "$1 $2" >> unpaid.txt; fi; }

while read -r number amount; do pay "$number" "$amount"; done < earlier.txt
kcat -b kafka1 -m 60 -G billing -X auto.offset.reset=earliest -e -q "$1" | while read -r number _ amount; do
    grep -qxF "$number" paid.txt || pay "$number" "$amount"
done
