#!/bin/sh
# Prints the board for one pier:  sh app/departures.sh PIER
# Needs timetable.txt and the folders notices and log in the working directory.
set -eu
pier=${1:?give the number of a pier}
echo "$pier" >> log/queries
echo "Season ${SEASON:-unknown}"
head -n 1 timetable.txt
grep "^pier $pier " timetable.txt
cat notices/*.txt
echo "Printed by user $(id -u)"
