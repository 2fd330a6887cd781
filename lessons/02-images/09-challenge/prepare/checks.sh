# shellcheck shell=sh
# Shared by the checks, which run in a scratch copy of the workspace and send the original files as `texts`.

line="{{line}}"
home_pier="{{pier}}"
other_pier=$((home_pier % 6 + 1))
# Different in every check, so that no prepared output contains it.
probe=$(cut -c 1-8 /proc/sys/kernel/random/uuid)
board=

fail() {
    echo "$1"
    exit 1
}

# The student reads the last line as the reason, and the board below it.
fail_with_board() {
    echo "$board"
    fail "$1"
}

shows() {
    echo "$board" | grep -qF -- "$1"
}

# Restores the company's files, and adds a sailing from two piers and a notice.
renew_files() {
    mkdir -p notices
    originals=$(mktemp -d)
    mkdir "$originals/app" "$originals/data"
    printf %s "${compile:?}" > "$originals/compile.sh"
    printf %s "${departures:?}" > "$originals/app/departures.sh"
    awk "${sailings:?}" > "$originals/data/sailings.csv"
    timetable=$(cd "$originals" && sh compile.sh "$line")
    cp -r "$originals"/* .
    rm -r "$originals"
    printf '%s,%s,23:59,Isle-%s\n' "$line" "$home_pier" "$probe" "$line" "$other_pier" "$probe" >> data/sailings.csv
    echo "Notice $probe" > "notices/$probe.txt"
}

# Takes further options of docker build.
build() {
    log=$(docker build -q -t "$SCRATCH" "$@" . 2>&1) || { echo "$log"; fail "The Dockerfile does not build."; }
}

# Runs the image $1 for the pier $2, or with no argument, and requires that pier's sailings and no others.
print_board() {
    pier=${2:-$home_pier}
    how="docker run IMAGE${2:+ $2}"
    board=$(docker run --rm --name "$SCRATCH" "$@" 2>&1) || fail_with_board "With \`$how\`, the container fails."
    shows "Line $line, edition " || fail_with_board "With \`$how\`, the image does not print the board of line $line."
    missing=$(echo "$timetable" | grep "^pier $pier " | grep -vxF -- "$board")
    others=$(echo "$board" | grep '^pier ' | grep -v "^pier $pier ")
    [ -z "$missing$others" ] || fail_with_board "With \`$how\`, the image does not print the sailings from pier $pier alone."
}

# As print_board, for the image that was built after renew_files.
print_new_board() {
    print_board "$SCRATCH" "$@"
    shows "to Isle-$probe" || fail_with_board "After a build from a new export, the new sailing is missing from the board."
    shows "Notice $probe" || fail_with_board "After a build with a new file in notices, that notice is missing from the board."
}
