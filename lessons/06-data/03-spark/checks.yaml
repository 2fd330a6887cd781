cluster:
  goal: the logbook is in HDFS, as /logbook.txt
  points: 1
  expect:
    - script:
        name: /logbook.txt in HDFS
        reads: true
        timeout: 90
        helpers: spark-checks.sh
        run: |
          logbook
  wrong:
    - name: copied to the local root
      run: [cp logbook.txt /]
      code: script.failed
  observe:
    services: { prints: [jupyter, master, worker1, worker2, namenode, datanode1] }
    connected: { prints: "spark://master:7077 with 2 cores" }
  hints:
    - "The workers cannot see your folder, so the file has to be in HDFS."
    - "`hdfs dfs -ls /` shows what is there."

lazy:
  goal: Spark has counted the words
  points: 2
  needs: [cluster]
  questions:
    typo:
      ask: "The next command misspells the file's name. What fails?"
      choices: ["textFile", "flatMap", "Nothing yet"]
  expect:
    - script:
        name: a completed job for count
        reads: true
        timeout: 90
        helpers: spark-checks.sh
        run: |
          driver 'jobs?status=succeeded'
          has name:countat || fail "Spark has completed no job for count(). Transformations alone start none."
    - answer:
        question: typo
        accept: "Nothing yet"
        explain: "Neither call needs a result, so Spark does not look for the file."
  wrong:
    - name: a plan without an action
      run: ["cell 'words = sc.textFile(\"/logbook.txt\", 2).flatMap(str.split)'", "#: answer typo = Nothing yet"]
      code: script.failed
  observe:
    planned: { prints: no error, proves: { typo: "Nothing yet" } }
    missing: { prints: Input path does not exist }
    counted: { prints: 57 words }
  hints:
    - "The second block is meant to fail. Run the third."
    - "Wait until the job has printed its result."

shuffle:
  goal: the executors have counts in their memory
  points: 2
  needs: [lazy]
  questions:
    stages:
      ask: "The plan is textFile, flatMap, map, reduceByKey. How many stages will its job have?"
      choices: ["1", "2", "4"]
  expect:
    - script:
        name: the cached partitions of counts
        reads: true
        timeout: 90
        helpers: spark-checks.sh
        run: |
          driver storage/rdd
          has 'name:counts,numPartitions:([0-9]+),numCachedPartitions:\1,' || fail "The executors do not have all of an RDD named counts. cache() takes effect with the next action."
    - answer:
        question: stages
        accept: "2"
        explain: "Only reduceByKey needs data from other partitions. Everything before it is one stage."
  observe:
    top: { prints: "[('the', 14), ('ferry', 5), ('wind', 4)]" }
    two: { prints: 2 stages, proves: { stages: "2" } }
  hints:
    - "Which of the calls has to bring words from both partitions together?"
    - "Run the blocks in order. They need `words` from the last step."

lengths:
  goal: /lengths in HDFS has the number of words of each length
  points: 4
  needs: [shuffle]
  expect:
    - script:
        name: the pairs in /lengths
        reads: true
        timeout: 120
        helpers: spark-checks.sh
        run: |
          tallies /lengths 'length($1)' || fail "/lengths should have one pair for each length, and count repeated words each time. Look with: hdfs dfs -cat '/lengths/part-*'"
          by_job /lengths
  wrong:
    - name: counted each different word once
      run: ["cell 'counts.map(lambda pair: (len(pair[0]), 1)).reduceByKey(lambda a, b: a + b).saveAsTextFile(\"/lengths\")'"]
      code: script.failed
      undo: [hdfs dfs -rm -r /lengths]
    - name: counted without Spark, and put the result into HDFS
      run:
        - hdfs dfs -mkdir /lengths
        - tr ' ' '\n' < logbook.txt | awk '{ n[length($1)]++ } END { for (k in n) print k, n[k] }' | hdfs dfs -put - /lengths/part-00000
        - hdfs dfs -touchz /lengths/_SUCCESS
      code: script.failed
      undo: [hdfs dfs -rm -r /lengths]
  accepts:
    - name: grouped into one part, from standard input
      run: ["echo 'words.groupBy(len, 1).mapValues(len).saveAsTextFile(\"hdfs://namenode:8020/lengths\")' | cell"]
  observe:
    parts: { prints: [_SUCCESS, part-00000] }
  hints:
    - "It is the word count with another key. Start from `words`."
    - "`len(word)` is a word's length. Use double quotes inside `cell '…'`."
    - |
      ```bash run
      cell 'words.map(lambda word: (len(word), 1)).reduceByKey(lambda a, b: a + b).saveAsTextFile("/lengths")'
      ```

lose:
  goal: one worker is dead, and the other has saved all counts in /counts
  points: 2
  needs: [lengths]
  questions:
    lost:
      ask: "A worker dies, and then you save counts. What happens?"
      choices: ["The job fails", "About half of the words are missing", "The result is complete"]
  expect:
    - script:
        name: all counts, with one worker
        reads: true
        timeout: 120
        helpers: spark-checks.sh
        run: |
          ask master 8080/json/
          has aliveworkers:1, || fail "The master should have exactly one live worker. Kill one; it does not notice a pause."
          tallies /counts '$1' || fail "/counts does not have the logbook's word counts. Remove it, and save counts there."
          by_job /counts
          driver allexecutors
          lost=$(echo "$said" | grep -oE 'removeTime:[^,]*' | cut -d: -f2- | sort | tail -n 1)
          [ -n "$lost" ] || fail "The driver has not noticed the loss of its executor yet. Check again in a moment."
          awk -v lost="$lost" -v written="$written" 'BEGIN { exit written < lost }' ||
            fail "/counts was saved before the worker died. Remove it with hdfs dfs -rm -r /counts, and save counts again."
          driver storage/rdd
          has 'name:counts,numPartitions:([0-9]+),numCachedPartitions:\1,' || fail "A partition of counts is still lost. Run an action on it, such as counts.count()."
    - answer:
        question: lost
        accept: "The result is complete"
        explain: "The logbook is still in HDFS, and the driver knows how counts was made from it."
  wrong:
    # The worker stays dead, because it can take minutes to come back.
    - name: saved before killing the worker
      run: ["cell 'counts.saveAsTextFile(\"/counts\")'", docker kill worker2, "cell 'counts.count()'", "#: answer lost = The result is complete"]
      code: script.failed
      undo: [hdfs dfs -rm -r /counts]
  observe:
    complete: { prints: 57 words, proves: { lost: "The result is complete" } }
    lineage: { prints: [ShuffledRDD, /logbook.txt] }
  hints:
    - "Kill the worker first, then save."
    - "If the job waits for ever, no worker is left. Go back to this step's checkpoint."
