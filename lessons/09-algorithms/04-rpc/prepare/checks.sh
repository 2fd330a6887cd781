# shellcheck shell=sh
fail() { echo "$1"; exit 1; }

# shellcheck disable=SC2120 # the checks pass options
charges() { curl -s -m 5 "$@" localhost:8000 | sed -n 's/^charges: \([0-9]*\),.*/\1/p' | grep .; }

# has COUNT
has() {
    count=$(charges) || fail "The bank doesn't respond. Start it, or resume it with docker kill -s CONT bank."
    [ "$count" -ge "$1" ] || fail "The bank has only $count of the $1 charges that the blocks so far make."
}
