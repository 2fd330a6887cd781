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
    - script: { name: a correct run of single with the seed 1, reads: false, timeout: 300, run: kvcheck single --seed 1 }
    - script: { name: a correct run of single with the seed 2, reads: false, timeout: 300, run: kvcheck single --seed 2 }

retries:
  goal: each write takes effect once
  points: 10
  needs: [single]
  expect:
    - script: { name: a correct run of retries with the seed 1, reads: false, timeout: 300, run: kvcheck retries --seed 1 }
    - script: { name: a correct run of retries with the seed 2, reads: false, timeout: 300, run: kvcheck retries --seed 2 }
  hints:
    - "Remember the ID of every write that you have executed. A late copy can arrive after many other requests."

election:
  goal: one leader per term, whenever a majority is connected
  points: 15
  needs: [build]
  expect:
    - script: { name: a correct run of election with the seed 1, reads: false, timeout: 300, run: kvcheck election --seed 1 }
    - script: { name: a correct run of election with the seed 2, reads: false, timeout: 300, run: kvcheck election --seed 2 }
  hints:
    - "Reset the election timer only when you hear from the current leader, grant a vote, or stand yourself."
    - "Any message with a higher term makes its receiver a follower, whatever kind of message it is."

replication:
  goal: linearizable responses while links are cut and messages reordered
  points: 15
  needs: [election]
  expect:
    - script: { name: a correct run of replication with the seed 1, reads: false, timeout: 300, run: kvcheck replication --seed 1 }
    - script: { name: a correct run of replication with the seed 2, reads: false, timeout: 300, run: kvcheck replication --seed 2 }
  hints:
    - "A node that believes it's the leader may have been replaced. The simplest safe read is an entry in the log."
    - "Skip a repeated write when you apply it, not when you append it, so that every node skips the same ones."
    - "Compare logs by the term of the last entry first, and only then by length. A late AppendEntries may be shorter than the follower's log, so remove entries only where their terms conflict."

recovery:
  goal: nothing is lost when nodes restart
  points: 15
  needs: [replication]
  expect:
    - script: { name: a correct run of recovery with the seed 1, reads: false, timeout: 300, run: kvcheck recovery --seed 1 }
    - script: { name: a correct run of recovery with the seed 2, reads: false, timeout: 300, run: kvcheck recovery --seed 2 }
  hints:
    - "Figure 2 of the paper lists what must be on disk. Everything else can be rebuilt from the log."

report:
  goal: a report on your design
  points: 15
  manual: true
  scheme:
    reads: { text: "It doesn't explain how a replaced leader is kept from answering a read with an old value.", deduction: 3 }
    cost: { text: "It doesn't say what a read costs, in messages or in entries of the log.", deduction: 2 }
    stored: { text: "It leaves out the term, the vote or the log from what is stored.", deduction: 2 }
    runs: { text: "It doesn't give a run that goes wrong without each stored part.", deduction: 4 }
    fsync: { text: "It doesn't say that data must be flushed to the disk, as by fsync, before the node answers.", deduction: 2 }
    torn: { text: "It doesn't deal with a write that a power cut leaves half done.", deduction: 2 }
