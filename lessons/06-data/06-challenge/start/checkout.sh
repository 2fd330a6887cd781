# shellcheck shell=sh
# sh checkout.sh TOPIC NUMBER CUSTOMER AMOUNT
topic=$1 number=$2 customer=$3 amount=$4

echo "$number $customer $amount" | kcat -b kafka1 -m 60 -P -t "$topic" -k "$number" -X acks=1
echo "Order $number is confirmed."
