#!/bin/sh
# Prints the timetable of one line, from the export:  sh compile.sh LINE
set -eu
sailings=$(grep "^$1," data/sailings.csv)
echo "Line $1, edition $(cut -c 1-8 /proc/sys/kernel/random/uuid)"
echo "$sailings" | awk -F, '{ print "pier " $2 "  " $3 "  to " $4 }' | sort
