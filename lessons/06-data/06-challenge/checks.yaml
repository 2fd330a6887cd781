topic:
  goal: the topic survives the loss of a broker, and still has its orders
  points: 2
  expect:
    - script:
        name: enough replicas of every order
        reads: false
        timeout: 300
        helpers: checks.sh
        run: |
          said=$(topics --describe --topic sales-{{shop}} 2>&1) || fail "The topic sales-{{shop}} can't be described. Does it exist, and are all the containers running?"
          count() { echo "$said" | grep -cE "$1"; }
          [ "$(count 'Partition: ')" = 3 ] || fail "The topic no longer has three partitions."
          [ "$(count 'Replicas: .,.')" = 3 ] || fail "Some orders are on a single broker."
          [ "$(count 'Replicas: .,.,.')" = 3 ] || fail "With one broker lost, some new orders couldn't be stored on two brokers."
          least=$(echo "$said" | sed -n 's/.*min.insync.replicas=\([0-9]*\).*/\1/p')
          [ "${least:-1}" -ge 2 ] || fail "With two brokers lost, the topic would confirm an order that only the third has."
          [ "$least" = 2 ] || fail "With one broker lost, the topic would refuse new orders."
          [ "$(count 'Isr: .,.,.')" = 3 ] || fail "Not all replicas are in sync yet. Check again in a moment."
          messages sales-{{shop}} %s
          for order in "1001 ada 12" "1002 ben {{price}}" "1003 ada 30" "1004 ida 12" "1005 ben 8"; do
            [ "$(count "^$order$")" -gt 0 ] || fail "The order ${order%% *} is lost or changed."
          done
  wrong:
    - name: a minimum without the replicas for it
      run: ["kafka-configs.sh --bootstrap-server kafka1:9092 --alter --topic sales-{{shop}} --add-config min.insync.replicas=2"]
      code: script.failed
  accepts:
    - name: exported, created again and imported
      run:
        - "kcat -b kafka1 -m 60 -C -t sales-{{shop}} -e -q -K: > backup.txt"
        - "kafka-topics.sh --bootstrap-server kafka1:9092 --delete --topic sales-{{shop}}"
        - "kafka-topics.sh --bootstrap-server kafka1:9092 --create --topic sales-{{shop}} --partitions 3 --replication-factor 3 --config min.insync.replicas=2"
        - "kcat -b kafka1 -m 60 -P -t sales-{{shop}} -K: < backup.txt"
  hints:
    - "Describe the topic. How many copies does each partition have, and how many does a write need?"
    - "It needs the same settings as `orders` in [the Kafka lesson](lesson:data/kafka#topic). `kafka-configs.sh` changes a topic's configuration, but not its number of replicas."
    - "`kafka-reassign-partitions.sh` adds replicas to a live topic, and its help shows the JSON file that it takes. As nobody is ordering right now, you could also save the messages, create the topic again, and put them back."

confirm:
  goal: checkout.sh confirms only orders that are replicated
  points: 2
  expect:
    - script:
        name: a confirmation when the replica can follow, and none when it cannot
        reads: false
        timeout: 300
        helpers: checks.sh
        run: judge_confirmation 3 "2001 ada {{price}}" "2002 ben 15"
  wrong:
    - name: waits for the replicas, and ignores the result
      run: ["cp checkout.sh /tmp/checkout.sh; sed -i 's/acks=1/acks=all/' checkout.sh"]
      code: script.failed
      undo: ["cp /tmp/checkout.sh checkout.sh"]
    - name: reports errors, but waits only for the leader
      run: ["sed -i 's/acks=1/acks=1 || exit/' checkout.sh"]
      code: script.failed
      undo: ["cp /tmp/checkout.sh checkout.sh"]
    - name: keeps trying instead of reporting the error
      run: ["sed -i 's/^echo .*acks=1/until &; do sleep 20; done/; s/acks=1/acks=all/' checkout.sh"]
      code: script.failed
      undo: ["cp /tmp/checkout.sh checkout.sh"]
  accepts:
    - name: an idempotent producer, and set -e
      run: ["sed -i 's/acks=1/enable.idempotence=true/; 2a set -e' checkout.sh"]
  hints:
    - "There are two faults: what the producer waits for, and what the script does with the result."
    - "A script's exit status is that of its last command."
    - "Ask for the acknowledgement of all in-sync replicas, as in [the Kafka lesson](lesson:data/kafka#lose-one), and exit with an error if `kcat` does."

sequence:
  goal: each customer's orders stay in sequence
  points: 1
  expect:
    - script:
        name: one partition for each customer, but not the same for all
        reads: false
        timeout: 300
        helpers: checks.sh
        run: judge_sequence 1,1,1 "3001 ada 12" "3002 ben 12" "3003 ada {{price}}" "3004 ida 9"
  wrong:
    - name: one key for everything
      run: ["sed -i 's/-k \"$number\"/-k shop/' checkout.sh"]
      code: script.failed
      undo: ["sed -i 's/-k shop/-k \"$number\"/' checkout.sh"]
    - name: a partition for each customer, out of a fixed three
      run: ["cp checkout.sh /tmp/checkout.sh; sed -i 's/-k \"$number\"/-k \"$customer\" -p $(($(echo $customer | cksum | cut -c1-5) % 3))/' checkout.sh"]
      code: script.failed
      undo: ["cp /tmp/checkout.sh checkout.sh"]
  accepts:
    - name: no key, but a partition worked out from the customer and the topic
      run: ["#: save accepts/own-partition.sh as checkout.sh"]
    - name: the key before a delimiter
      run: ["sed -i 's/-k \"$number\"/-K:/; s/echo \"$number/echo \"$customer:$number/' checkout.sh"]
  hints:
    - "Kafka keeps messages in order only within a partition."
    - "What decides which partition a message goes to?"
    - "`-k` sets the message's key. It must be the same for all orders of one customer."

billing:
  goal: every order is charged once, despite repeats and outages
  points: 3
  expect:
    - script:
        name: one charge for each order after three runs, the first two with an outage
        reads: false
        timeout: 300
        helpers: checks.sh
        run: |
          start_billing
          bill 4003 "4001 ada 12" "4002 ben {{price}}" "4001 ada 12" "4003 ada 30" "4004 ada 12" "4003 ada 30"
          bill 4003 "4005 ida 8"
          bill none "4002 ben {{price}}" "400 ida 9" "4004 ada 13"
          judge_charges
  wrong:
    - name: skips repeats, but commits past a failed charge
      run: ["#: save wrong/no-retry.sh as billing.sh"]
      code: script.failed
    - name: tries a hundred times, and then drops the order
      run: ["#: save wrong/gives-up.sh as billing.sh"]
      code: script.failed
    - name: takes a part of a paid number for a paid order
      run: ["#: save billing.sh", "sed -i s/-qxF/-qF/ billing.sh"]
      code: script.failed
    - name: tries a failed order in only one more run
      run: ["#: save wrong/one-more-run.sh as billing.sh"]
      code: script.failed
    - name: retries both copies of an order that came twice during the outage
      run: ["#: save wrong/retries-repeats.sh as billing.sh"]
      code: script.failed
  accepts:
    - name: reads the whole topic, and retries at once
      run: ["#: save accepts/from-the-start.sh as billing.sh"]
  hints:
    - "`kcat` commits the offset of everything that it has printed, whether or not the charge succeeds. And a repeated order is a new message, with a new offset."
    - "Make it harmless to see an order twice. Then make sure that the next run sees every unpaid order again."
    - "Record an order's number after `charge` has succeeded, and skip exactly the recorded numbers. Either keep what you consume in a file and go through that in each run, or read the topic from the beginning."

shipping:
  goal: the warehouse resumes at the first unshipped parcel of each partition
  points: 2
  expect:
    - script:
        name: offsets that neither skip nor repeat a parcel
        reads: false
        timeout: 300
        helpers: checks.sh
        run: |
          offsets=$(kafka-consumer-groups.sh --bootstrap-server kafka1:9092 --timeout 60000 --describe --group warehouse 2>&1)
          # The tool can exit with 0 after an error.
          echo "$offsets" | grep -qE 'CURRENT-OFFSET|no active members|does not exist|GroupIdNotFound' ||
            fail "The warehouse group's offsets can't be read right now. Are all four containers running?"
          for due in 0:{{north}} 1:{{south}}; do
            partition=${due%:*}
            offset=$(echo "$offsets" | awk -v partition=$partition '$2 == "parcels-{{shop}}" && $3 == partition && $4 != "-" { print $4 }')
            [ -n "$offset" ] || fail "The warehouse group has no offset for partition $partition."
            [ "$offset" -le "${due#*:}" ] || fail "The warehouse would skip a parcel in partition $partition."
            [ "$offset" -ge "${due#*:}" ] || fail "The warehouse would ship a parcel in partition $partition again."
          done
          messages parcels-{{shop}} %s
          [ "$(echo "$said" | sort)" = "$(seq -f parcel-%g 501 540)" ] || fail "The messages in parcels-{{shop}} have been changed."
  wrong:
    - name: back to the beginning, with an emptied list
      run:
        - "mv shipped.txt /tmp; touch shipped.txt"
        - "kafka-consumer-groups.sh --bootstrap-server kafka1:9092 --timeout 60000 --group warehouse --topic parcels-{{shop}} --reset-offsets --to-earliest --execute"
      code: script.failed
      undo: ["mv /tmp/shipped.txt ."]
  accepts:
    - name: offsets worked out from the list, and set from a file
      run:
        - "kcat -b kafka1 -m 60 -C -t parcels-{{shop}} -e -q -f '%t,%p %o %s\\n' | grep -vFf shipped.txt | awk '!seen[$1]++ { print $1 \",\" $2 }' > offsets.csv"
        - "kafka-consumer-groups.sh --bootstrap-server kafka1:9092 --timeout 60000 --group warehouse --reset-offsets --from-file offsets.csv --execute"
  hints:
    - "Read the topic without a group, print each parcel's partition and offset, and compare with the list."
    - "A group has one offset for each partition. It's the offset of the next message to read, rather than the last one that was read."
    - "Reset the offsets as in [the Kafka lesson](lesson:data/kafka#replay), but to a given offset and for one partition at a time. The tool takes a partition after the topic's name and a colon."
