read:
  goal: Spark has shown the rides
  points: 2
  questions:
    bad:
      ask: "What will Spark do with ride 4?"
      choices: ["Stop with an error", "Leave the row out", "Show its fare as null"]
      review:
        ask: "Spark reads a CSV file with a schema, and a cell of a numeric column says n/a. What happens by default?"
        explain: "The reader puts null into a cell that doesn't fit its type, and keeps the row."
  expect:
    - script:
        name: a completed job for show
        reads: true
        timeout: 180
        helpers: checks.sh
        run: has_run showString || fail "Spark hasn't completed a job for show() yet."
    - answer: { question: bad, accept: "Show its fare as null", explain: "By default, the reader tolerates a bad value, and keeps the rest of the row." }
  observe:
    shown: { prints: "harbour|NULL|", proves: { bad: "Show its fare as null" } }
  hints:
    - "Run the three blocks in order, and wait until the table appears."
    - "Ride 4 stays in the table, with the fare null."

clean:
  goal: Spark has counted the clean rides
  points: 2
  needs: [read]
  questions:
    unknown:
      ask: "The table has 12 rows, and the fare of ride 4 is null. How many rows will remain?"
      choices: ["7", "8", "9"]
      review:
        ask: "A table has 12 rows. One has no route, one a negative fare, one the fare null, and one is a copy. How many remain after `where(\"route IS NOT NULL AND fare > 0\").distinct()`?"
        explain: "`null > 0` isn't true, so that row goes too."
  expect:
    - script:
        name: a completed job for count
        reads: true
        timeout: 180
        helpers: checks.sh
        run: has_run count || fail "Spark hasn't completed a job for count() yet."
    - answer: { question: unknown, accept: "8", explain: "`null > 0` isn't true, so ride 4 goes too. Rides 5 and 11 differ in their IDs." }
  observe:
    cleaned: { prints: 8 rides, proves: { unknown: "8" } }
  hints:
    - "`where` keeps a row only if its condition is true. Is `null > 0` true?"
    - "Rides 4, 6 and 8 go, and so does one copy of ride 3. That leaves 8."

group:
  goal: /takings in HDFS has the rides and the takings of each route
  points: 4
  needs: [clean]
  expect:
    - script:
        name: the rows in /takings
        reads: true
        timeout: 120
        helpers: checks.sh
        run: |
          saved=$(hdfs dfs -cat /takings/_SUCCESS '/takings/part-*' 2> /dev/null) || fail "There's no complete result at /takings in HDFS."
          [ "$(echo "$saved" | head -n 1)" = route,rides,takings ] || fail "The files should begin with the header route,rides,takings."
          [ "$(echo "$saved" | awk -F, '$1 != "route" { print $1, $2 + 0, $3 + 0 }' | sort | xargs)" = "harbour 3 12 island 4 40 lighthouse 1 6" ] ||
            fail "The figures aren't those of the clean rides. To see yours, run: hdfs dfs -cat '/takings/part-*'"
  wrong:
    - name: grouped the dirty rows
      run: ["cell 'rides.groupBy(\"route\").agg(f.count(\"*\").alias(\"rides\"), f.sum(\"fare\").alias(\"takings\")).write.csv(\"/takings\", header=True)'"]
      code: script.failed
      undo: [hdfs dfs -rm -r /takings]
  observe:
    plan: { prints: Exchange hashpartitioning(route }
    written: { prints: "route,rides,takings" }
  hints:
    - "Start from `clean`. `agg` takes several aggregates, separated by commas."
    - |
      ```bash run
      cell 'takings = clean.groupBy("route").agg(f.count("*").alias("rides"), f.sum("fare").alias("takings"))
      takings.write.csv("/takings", header=True, mode="overwrite")'
      ```
