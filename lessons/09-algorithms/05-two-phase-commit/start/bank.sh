# shellcheck shell=sh

# sql SERVER STATEMENT
sql() { docker exec "$1" psql -U postgres -qtA -c "$2"; }

balances() {
    ada=$(sql north "SELECT balance FROM accounts WHERE name = 'ada'")
    bo=$(sql south "SELECT balance FROM accounts WHERE name = 'bo'")
    echo "ada $ada, bo $bo, total $((ada + bo))"
}
