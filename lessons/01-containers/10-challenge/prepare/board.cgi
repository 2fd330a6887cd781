#!/bin/sh
printf 'Content-Type: text/plain\r\n\r\n'
echo "Ferry departures"
cat /timetable/departures.txt 2>/dev/null || echo "No timetable: /timetable/departures.txt is missing."
echo "Served by $(hostname) for $REQUEST_URI"
