# shellcheck shell=sh
# sh billing.sh TOPIC
touch paid.txt new.txt
mv new.txt earlier.txt
kcat -b kafka1 -m 60 -G billing -X auto.offset.reset=earliest -e -q "$1" > new.txt
cat earlier.txt new.txt | while read -r number _ amount; do
    grep -qxF "$number" paid.txt || { charge "$number" "$amount" && echo "$number" >> paid.txt; }
done
