# shellcheck shell=sh
# sh checkout.sh TOPIC NUMBER CUSTOMER AMOUNT
topic=$1 number=$2 customer=$3 amount=$4

partitions=$(kcat -b kafka1 -m 60 -L -t "$topic" | grep -c 'partition [0-9]') || exit
hash=$(echo "$customer" | cksum | cut -c1-5)
echo "$number $customer $amount" | kcat -b kafka1 -m 60 -P -t "$topic" -p $((hash % partitions)) -X acks=all || exit
echo "Order $number is confirmed."
