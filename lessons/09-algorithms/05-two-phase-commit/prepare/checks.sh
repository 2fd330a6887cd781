# shellcheck shell=sh
fail() { echo "$1"; exit 1; }

# sql SERVER STATEMENT...
sql() {
    server=$1
    shift
    printf '%s;\n' "$@" | docker exec -i "$server" psql -U postgres -qtA 2> /dev/null
}

balance() { sql "$1" "SELECT balance FROM accounts WHERE name = '$2'" | grep .; }

doubts() { sql "$1" "SELECT gid FROM pg_prepared_xacts ORDER BY gid"; }

balanced() {
    ada=$(balance north ada) || fail "north isn't ready. Run docker compose up -d --wait."
    bo=$(balance south bo) || fail "south isn't ready. Run docker compose up -d --wait."
    [ $((ada + bo)) = 200 ] || fail "Ada has $ada and Bo $bo, which isn't 200 in all. Correct a balance by hand."
}
