# shellcheck shell=sh
# sh billing.sh TOPIC
topic=$1

kcat -b kafka1 -m 60 -C -t "$topic" -e -q | while read -r number _ amount; do
    grep -qsxF "$number" handled.txt && continue
    for _ in $(seq 100); do charge "$number" "$amount" && break; done
    echo "$number" >> handled.txt
done
