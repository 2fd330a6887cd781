build:
  goal: an image called kv
  points: 5
  prepare:
    run: [docker build -t kv .]
  expect:
    - image: { ref: kv }

single:
  goal: get, put and append on one node
  points: 5
  needs: [build]
  expect:
    - script: { name: a correct run of single, reads: false, timeout: 300, run: kvcheck single --seed 1 }

retries:
  goal: each write takes effect once
  points: 10
  needs: [single]
  expect:
    - script: { name: a correct run of retries, reads: false, timeout: 300, run: kvcheck retries --seed 1 }
  hints:
    - "Remember the ID of every write that you have executed. A late copy can arrive after many other requests."

election:
  goal: one leader per term, whenever a majority is connected
  points: 15
  needs: [build]
  expect:
    - script: { name: a correct run of election, reads: false, timeout: 300, run: kvcheck election --seed 1 }
  hints:
    - "Reset the election timer only when you hear from the current leader, grant a vote, or stand yourself."
    - "Any message with a higher term makes its receiver a follower, whatever kind of message it is."

replication:
  goal: linearizable responses while links are cut
  points: 15
  needs: [election]
  expect:
    - script: { name: a correct run of replication, reads: false, timeout: 300, run: kvcheck replication --seed 1 }
  hints:
    - "A node that believes it's the leader may have been replaced. The simplest safe read is an entry in the log."
    - "Skip a repeated write when you apply it, not when you append it, so that every node skips the same ones."
    - "Compare logs by the term of the last entry first, and only then by length."

recovery:
  goal: nothing is lost when nodes restart
  points: 15
  needs: [replication]
  expect:
    - script: { name: a correct run of recovery, reads: false, timeout: 300, run: kvcheck recovery --seed 1 }
  hints:
    - "Figure 2 of the paper lists what must be on disk. Everything else can be rebuilt from the log."

report:
  goal: a report on your design
  points: 15
  manual: true
