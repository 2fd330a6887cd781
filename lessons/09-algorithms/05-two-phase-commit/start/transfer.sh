# shellcheck shell=sh disable=SC1091
# The coordinator. Usage: sh transfer.sh ID AMOUNT
. ./bank.sh
id=${1:?an ID is missing} amount=${2:?an amount is missing}
! grep -qx "commit $id" decisions.log || { echo "$id has been committed already. Choose another ID."; exit 1; }

crash() { [ "$CRASH" != "$1" ] || kill -9 $$; }

# prepare SERVER NAME CHANGE
prepare() {
    if sql "$1" "BEGIN; SET lock_timeout = '2s';
                 UPDATE accounts SET balance = balance + $3 WHERE name = '$2';
                 PREPARE TRANSACTION '$id'"; then
        echo "$1 votes yes"
        prepared="$prepared $1"
    else
        echo "$1 votes no"
        return 1
    fi
}

# Phase 1: collect the votes.
prepared=
if prepare south bo "$amount" && prepare north ada "-$amount"; then
    crash voted
    # Phase 2: make the decision durable, and then announce it.
    echo "commit $id" >> decisions.log
    sync decisions.log
    echo "decision: commit"
    sql south "COMMIT PREPARED '$id'"
    crash half
    sql north "COMMIT PREPARED '$id'"
else
    echo "decision: abort"
    for server in $prepared; do sql "$server" "ROLLBACK PREPARED '$id'"; done
fi
