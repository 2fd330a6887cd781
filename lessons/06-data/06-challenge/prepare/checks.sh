# shellcheck shell=sh
# Shared by the visible and the hidden checks.

fail() {
    echo "$*"
    exit 1
}

topics() { kafka-topics.sh --bootstrap-server kafka1:9092 "$@"; }

# messages TOPIC FORMAT: leaves them in $said
messages() {
    said=$(timeout 120 kcat -b kafka1 -m 60 -C -t "$1" -e -q -f "$2\n" 2>&1) ||
        fail "The topic $1 cannot be read. Does it exist, and are all brokers running?"
}

# link ACTION BROKER: the rule that keeps this broker from fetching from kafka1. Heartbeats use another port.
link() { iptables "$1" DOCKER-USER -s "10.92.0.$2" -d 10.92.0.1 -p tcp --dport 9092 -j DROP; }

heal() { for broker in 2 3; do link -D $broker 2> /dev/null; done; }

# retry SECONDS COMMAND...: for at least that long, since a failure can be quick, and at least three times, since it can be slow.
retry() {
    last=$(($(date +%s) + $1)) tries=0
    shift
    until "$@"; do
        [ $((tries += 1)) -lt 3 ] || [ "$(date +%s)" -lt "$last" ] || return 1
        sleep 1
    done
}

# The controller confirms a topic before the brokers know it.
create() {
    problem=$(topics --create --if-not-exists --topic "$topic" --replica-assignment "$@" 2>&1) &&
        problem=$(kcat -b kafka1 -m 60 -C -t "$topic" -e -q 2>&1)
}

# trial SCRIPT REPLICAS OPTION...: a new $topic, and a $folder whose bin is for commands that the script calls.
trial() {
    [ -f "$1" ] || fail "There is no $1."
    shift
    folder=$(mktemp -d)
    mkdir "$folder/bin" "$folder/run"
    topic=check-${folder##*.}
    # The pattern and the first heal also clear up after a check that was killed.
    trap 'heal; rm -rf "$folder"; topics --delete --topic "check-[A-Za-z0-9]{10}" > /dev/null 2>&1' EXIT
    trap 'exit 1' HUP INT TERM
    heal
    retry 45 create "$@" && return
    echo "$problem" | head -n 5
    fail "The check cannot create its topic. Are all four containers running?"
}

# provide NAME: makes a command from standard input
provide() { cat > "$folder/bin/$1" && chmod 755 "$folder/bin/$1"; }

# limited SECONDS SCRIPT ARGUMENT...: the status is 124 only if the time is up, whatever the script exits with.
limited() {
    seconds=$1
    shift
    PATH=$folder/bin:$PATH timeout "$seconds" sh -c 'sh "$@" || exit 1' sh "$@" < /dev/null 2>&1
}

busy="If it does, the computer may be too busy: check again when nothing else is running."

checkout() {
    limited 120 checkout.sh "$topic" "$@" && return
    [ $? != 124 ] || fail "checkout.sh was still running after two minutes. It must exit, even if Kafka reports an error. $busy"
    return 1
}

has_order() { echo "$said" | grep -q "^$1|"; }

arrived() { has_order "$1" || { messages "$topic" '%s|%p|%k' && has_order "$1"; }; }

# place ORDER...: each must be confirmed and arrive. Leaves lines of "value|partition|key" in $said.
place() {
    for order; do
        # shellcheck disable=SC2086 # an order is three arguments
        checkout $order || fail "checkout.sh did not confirm the order $order, although the check had cut no link."
    done
    for order; do
        # With acks=1, a confirmed order becomes visible only when it has been copied.
        retry 15 arrived "$order" ||
            fail "checkout.sh confirmed an order, but the topic that it was given has no message with the value: $order"
    done
}

# judge_confirmation FOLLOWER ORDER ORDER
judge_confirmation() {
    trial checkout.sh "1:$1" --config min.insync.replicas=2
    place "$2"
    # The leader reports an error when this time is up. The follower cannot fetch, so no speed would change that.
    provide kcat << END
#!/bin/sh
exec $(command -v kcat) "\$@" -X request.timeout.ms=1000 -X enable.idempotence=false -X retries=0
END
    link -I "$1" || fail "The check could not cut the link."
    # shellcheck disable=SC2086
    ! checkout $3 || fail "checkout.sh exited with 0 for an order that its replica on kafka$1 had not acknowledged."
}

# steady FIELD: whether each customer's orders in $said have the same partition (2) or key (3). Prints a customer whose orders do not.
steady() {
    echo "$said" | awk -F '|' -v field="$1" '
        NF < 3 { next }
        { split($1, order, " "); customer = order[2] }
        $field == "" || (customer in route && route[customer] != $field) { print customer; exit 1 }
        { route[customer] = $field }'
}

spread() { echo "$said" | awk -F '|' 'NF > 2 && !used[$2]++ { partitions++ } END { exit partitions < 2 }'; }

# refuse_routes REASON
refuse_routes() {
    echo "$said" | awk -F '|' '{ print $1 ": partition " $2 ", key " ($3 == "" ? "none" : $3) }'
    fail "$1"
}

together() { customer=$(steady 2) || refuse_routes "Nothing keeps the orders of $customer in one partition."; }

# judge_sequence REPLICAS ORDER...
judge_sequence() {
    trial checkout.sh "$1"
    shift
    place "$@"
    together
    # A few customers can share a partition by chance.
    spread || place "3101 bo 7" "3102 carla 7" "3103 dmitri 7" "3104 fatima 7" "3105 gus 7" "3106 hannelore 7" "3107 kim 7" "3108 yusuf 7"
    spread || refuse_routes "All customers share one partition."
    # So can a few orders. Without a common key, more of them show whether the script chooses the partition itself.
    if ! customer=$(steady 3); then
        set --
        for n in 1 2 3 4 5 6 7 8; do set -- "$@" "320$n $customer $n"; done
        place "$@"
        together
    fi
    # A script that does so must not count on a partition that the topic lacks.
    customer=$(echo "$said" | awk -F '|' '$2 > 0 { split($1, order, " "); print order[2]; exit }')
    rm -rf "$folder"
    trial checkout.sh 1
    printed=$(place "3301 $customer 7") || fail "$printed (This time, the topic had only one partition.)"
}

start_billing() {
    # All runs draw on the check's 300 s. The rest is for clearing up.
    deadline=$(($(date +%s) + 270))
    trial billing.sh 1,1
    touch "$folder/charged"
    # A script may retry until it succeeds, so the outage has to end. It outlasts the usual limits of one that gives up.
    provide charge << END
#!/bin/sh
read -r failing < $folder/failing
if [ "\$1" = "\$failing" ] && read -r attempts < $folder/attempts && [ "\$attempts" -lt 120 ]; then
    echo \$((attempts + 1)) > $folder/attempts
    echo "charge: the provider is unavailable for order \$1" >&2
    exit 1
fi
echo "\$*" >> $folder/charged
END
    # To fit that many attempts into the check, pauses between them are skipped after 20 attempts or about a minute,
    provide sleep << END
#!/bin/sh
read -r attempts < $folder/attempts
if [ "\${attempts:-0}" -gt 0 ]; then
    case \$1 in *[!0-9]*) exit 0 ;; esac
    [ "\$attempts" -le 20 ] && [ "\$1" -le \$((60 / attempts)) ] || exit 0
fi
exec $(command -v sleep) "\$@"
END
    # and an attempt that asks Kafka again counts as six.
    provide kcat << END
#!/bin/sh
read -r attempts < $folder/attempts
[ "\${attempts:-0}" = 0 ] || echo \$((attempts + 5)) > $folder/attempts
exec $(command -v kcat) "\$@"
END
}

# bill FAILING ORDER...: sends the orders and runs billing.sh, while charge fails for the number FAILING.
bill() {
    echo "$1" > "$folder/failing"
    echo 0 > "$folder/attempts"
    shift
    printf '%s\n' "$@" | tee -a "$folder/orders" | awk '{ print $2 ":" $0 }' | kcat -b kafka1 -m 60 -P -t "$topic" -K: ||
        fail "The check could not send its orders."
    echo "Run $((runs += 1)) of billing.sh:"
    left=$((deadline - $(date +%s)))
    (cd "$folder/run" && limited $((left > 0 ? left : 1)) /workspace/billing.sh "$topic")
    [ $? != 124 ] || fail "billing.sh was still running when the check ran out of time. It must exit when it has caught up. $busy"
}

judge_charges() {
    awk '
        FILENAME ~ /orders$/ { due[$1]; priced[$1 " " $3]; next }
        !(($1 " " $2) in priced) { problem = "No order matches the call: charge " $0 }
        ++times[$1] > 1 { problem = "The order " $1 " was charged " times[$1] " times." }
        END {
            for (number in due) if (!problem && !times[number]) problem = "The order " number " was never charged."
            if (problem) { print problem; exit 1 }
        }' "$folder/orders" "$folder/charged"
}
