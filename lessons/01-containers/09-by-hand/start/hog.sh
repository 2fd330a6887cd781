# shellcheck shell=sh
# Doubles a text until it has 32 MB.
awk 'BEGIN { text = "x"; for (i = 0; i < 25; i++) text = text text; print "hog: I have 32 MB" }'
