# shellcheck shell=sh
fail() { echo "$1"; exit 1; }

reproduces() {
    said=$(docker run --rm river 2>&1)
    echo "$said" | grep -qx 'NumPy 2.2.6' || { echo "$said"; fail "The image river doesn't have the NumPy of last-run.txt. Pin it, and build again."; }
    echo "$said" | grep -q 'Volume: 1,468,800 ' || { echo "$said"; fail "The image river doesn't print the reported volume."; }
}
