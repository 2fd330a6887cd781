#!/bin/sh
# Starts Drydock from this folder on Linux or macOS. If it will not open, run it in a terminal: sh FILE
set -u
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd) || exit 1

# A file manager gives it no terminal, and the addresses would be printed to nobody.
if [ $# -eq 0 ] && [ ! -t 0 ] && [ ! -t 1 ] && [ -n "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ] &&
    [ "$(uname -s)" = Linux ] && [ -z "${DRYDOCK_IN_TERMINAL:-}" ]; then
    export DRYDOCK_IN_TERMINAL=1
    self=$here/$(basename -- "$0")
    for terminal in gnome-terminal:-- ptyxis:-- kgx:-- konsole:-e xfce4-terminal:-x x-terminal-emulator:-e xterm:-e; do
        command -v "${terminal%:*}" >/dev/null && exec "${terminal%:*}" "${terminal#*:}" sh "$self"
    done
fi

case "$(uname -s) $(uname -m)" in
    "Darwin arm64") systems="macos-arm64 macos-x64" ;;
    "Darwin x86_64") systems="macos-x64" ;;
    "Linux x86_64") systems="linux-x64" ;;
    "Linux aarch64") systems="linux-arm64" ;;
    *) systems="" ;;
esac

runs() { "$1" -e 'process.exit(parseInt(process.versions.node) >= 20 ? 0 : 1)' >/dev/null 2>&1; }

# A stick may be mounted noexec, and FAT and zip files lose execute bits: a private copy runs all the same.
copied=""
copy() {
    for place in "${XDG_RUNTIME_DIR:-}" "${TMPDIR:-/tmp}" "${HOME:-}"; do
        [ -d "$place" ] || continue
        copied=$(mktemp -d "$place/drydock-node.XXXXXX" 2>/dev/null) || continue
        cp "$1" "$copied/node" 2>/dev/null && chmod 700 "$copied/node" && runs "$copied/node" && return 0
        rm -rf "$copied"
    done
    copied=""
    return 1
}

node=""
for system in $systems; do
    runtime=$here/portable/runtimes/$system/node
    [ -f "$runtime" ] || continue
    if runs "$runtime"; then node=$runtime; elif copy "$runtime"; then node=$copied/node; else continue; fi
    break
done
if [ -z "$node" ] && runs node; then node=node; fi

if [ -z "$node" ]; then
    echo "This folder has no Node.js that runs on this computer ($(uname -s) $(uname -m))." >&2
    echo "Install Node.js 20 or later, or have the folder written again with this system. See portable/README.txt." >&2
    status=1
else
    # In the background, because a shell runs its traps only between commands.
    "$node" "$here/portable/server.mjs" @COMMAND@ "$@" &
    server=$!
    trap 'kill "$server" 2>/dev/null' INT TERM HUP
    wait "$server"
    status=$?
    while kill -0 "$server" 2>/dev/null; do
        wait "$server"
        status=$?
    done
    [ -z "$copied" ] || rm -rf "$copied"
fi
if [ "$status" -eq 1 ] && [ -n "${DRYDOCK_IN_TERMINAL:-}" ]; then
    echo "Press Enter to close this window."
    read -r _
fi
exit "$status"
