# shellcheck shell=sh
fail() { echo "$1"; exit 1; }

# Sets $box to the server's process.
server() {
    box=$(pgrep -ofx 'httpd -f -h /site') || fail "The web server isn't running. Start it with the unshare command."
    for kind in pid mnt uts net; do
        [ "$(readlink "/proc/$box/ns/$kind")" != "$(readlink "/proc/$$/ns/$kind")" ] ||
            fail "The server shares the host's $kind namespace. Stop it with kill -9 $box, and start it with all the options."
    done
}
