# shellcheck shell=sh disable=SC1091
# Usage: sh saga.sh ID AMOUNT RECIPIENT
. ./bank.sh
id=${1:?an ID is missing} amount=${2:?an amount is missing} recipient=${3:?a recipient is missing}

log() { echo "$id $1" | tee -a saga.log; }

# change SERVER NAME CHANGE: one transaction. It fails if there is no such account.
change() {
    sql "$1" "SET lock_timeout = '2s'; UPDATE accounts SET balance = balance + $3 WHERE name = '$2' RETURNING name" | grep -q .
}

# Each step is logged before it's taken, so a crash can't hide one.
log debiting
change north ada "-$amount" || { log refused; exit 1; }
echo "The auditor sees: $(balances)"
log crediting
if change south "$recipient" "$amount"; then
    log credited
else
    log refunding
    change north ada "$amount" && log refunded
fi
