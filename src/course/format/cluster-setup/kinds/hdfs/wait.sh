#!/bin/bash
# wait [last]: the start takes longer than a command of a setup may, so it runs in the background.
# shellcheck disable=SC2164 # this script is in that folder
cd @FOLDER@
[ -e start.log ] || setsid -f bash -c 'bash start; echo $? >status' >start.log 2>&1 </dev/null
until [ -s status ] || [ $SECONDS -gt 540 ]; do sleep 5; done
[ -s status ] || [ "$1" = last ] || exit 0
[ "$(<status)" = 0 ] || { tail -n 40 start.log; exit 1; }
