confirm:
  expect:
    - script:
        name: no confirmation when another broker cannot follow
        reads: false
        timeout: 300
        helpers: checks.sh
        run: judge_confirmation 2 "71{{shop}} noor 5" "72{{shop}} noor 41"
  wrong:
    - name: refuses the order that the visible check sends during the cut
      run: ["cp checkout.sh /tmp/checkout.sh; echo '[ $number != 2002 ]' >> checkout.sh"]
      code: script.failed
      undo: ["cp /tmp/checkout.sh checkout.sh"]

sequence:
  expect:
    - script:
        name: one partition for each of other customers, in a topic with more partitions
        reads: false
        timeout: 300
        helpers: checks.sh
        run: judge_sequence 1,1,1,1,1 "73{{shop}} noor 5" "74{{shop}} eli 5" "75{{shop}} noor 41" "76{{shop}} sam 6" "77{{shop}} eli 18"
  wrong:
    - name: a key only for the customers of the visible check
      run: ["cp checkout.sh /tmp/checkout.sh; sed -i 's/-k \"$number\"/-k \"$(echo $customer | grep -xE \"ada|ben|ida\" || echo $number)\"/' checkout.sh"]
      code: script.failed
      undo: ["cp /tmp/checkout.sh checkout.sh"]

billing:
  expect:
    - script:
        name: one charge for each of other orders, when the very first charge fails
        reads: false
        timeout: 300
        helpers: checks.sh
        run: |
          start_billing
          bill 7{{shop}} "7{{shop}} noor 5" "8{{shop}} noor 5" "9{{shop}} eli 41"
          bill none "6{{shop}} eli 7" "8{{shop}} noor 5" "6{{shop}} eli 7"
          judge_charges
  wrong:
    - name: the charges that the visible check expects
      run: ["echo 'mkdir once || exit; charge 4001 12; charge 4002 {{price}}; charge 4004 12; charge 4005 8; charge 400 9; until charge 4003 30; do :; done' > billing.sh"]
      code: script.failed
