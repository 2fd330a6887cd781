#!/bin/sh
# What the lesson's checks ask Spark and HDFS. They leave the kernel to the student. The response is in $said.

fail() {
    echo "$*"
    exit 1
}

has() { echo "$said" | grep -qE "$1"; }

# ask WHO PORT/PATH: the JSON comes in one line, without spaces and quotes
ask() {
    said=$(curl -sf -m 80 "127.0.0.1:$2") || fail "The $1 does not respond. If you have stopped it, go back to a checkpoint."
    said=$(echo "$said" | tr -d ' \n"')
}

# driver PATH
driver() {
    ask driver 4040/api/v1/applications
    said=${said#*id:}
    ask driver "4040/api/v1/applications/${said%%,*}/$1"
}

logbook() {
    said=$(hdfs dfs -cat /logbook.txt 2>&1) || fail "HDFS says: $said"
    [ "$(echo "$said" | wc -w)" = 57 ] || fail "/logbook.txt in HDFS should be the unchanged logbook, with 57 words."
}

# tallies FOLDER KEY: whether a job has saved there how many words have each KEY, an expression of awk
tallies() {
    saved=$(hdfs dfs -cat "$1/_SUCCESS" "$1/part-*" 2>/dev/null) || fail "No job has completed $1 in HDFS."
    logbook
    wanted=$(echo "$said" | tr ' ' '\n' | awk "{ count[$2]++ } END { for (key in count) print key, count[key] }" | sort)
    [ "$(echo "$saved" | tr -c 'a-z0-9\n' ' ' | awk '{ print $1, $2 }' | sort)" = "$wanted" ]
}
