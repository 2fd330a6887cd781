# shellcheck shell=sh
fail() { echo "$1"; exit 1; }

# has_run ACTION: whether the driver has completed a query for it.
has_run() {
    api=127.0.0.1:4040/api/v1/applications
    application=$(curl -sf -m 80 $api | grep -o 'app-[0-9-]*' | head -n 1)
    [ -n "$application" ] || fail "The driver isn't responding. If you've stopped it, go back to a checkpoint."
    curl -sf -m 80 "$api/$application/sql?details=false&planDescription=false&length=1000" | tr -d ' \n"' |
        grep -q "status:COMPLETED,description:$1at"
}
