votes:
  goal: A voter restarts during an election
  points: 4
  needs: [election]
  prepare:
    files: { /srv/kvcheck/scenarios/votes.py: votes.py }
  expect:
    - script: { name: a correct run with the seed 31, reads: false, timeout: 300, run: kvcheck votes --seed 31 }
    - script: { name: a correct run with the seed 47, reads: false, timeout: 300, run: kvcheck votes --seed 47 }

overwrite:
  goal: Leaders change before their entries are committed
  points: 4
  needs: [replication]
  prepare:
    files: { /srv/kvcheck/scenarios/overwrite.py: overwrite.py }
  expect:
    - script: { name: a correct run with the seed 31, reads: false, timeout: 300, run: kvcheck overwrite --seed 31 }
    - script: { name: a correct run with the seed 47, reads: false, timeout: 300, run: kvcheck overwrite --seed 47 }

reordering:
  goal: Old messages arrive again
  points: 4
  needs: [replication]
  prepare:
    files: { /srv/kvcheck/scenarios/reordering.py: reordering.py }
  expect:
    - script: { name: a correct run with the seed 31, reads: false, timeout: 300, run: kvcheck reordering --seed 31 }
    - script: { name: a correct run with the seed 47, reads: false, timeout: 300, run: kvcheck reordering --seed 47 }

storm:
  goal: Five nodes, with all kinds of faults at once
  points: 8
  needs: [recovery]
  prepare:
    files: { /srv/kvcheck/scenarios/storm.py: storm.py }
  expect:
    - script: { name: a correct run with the seed 31, reads: false, timeout: 300, run: kvcheck storm --seed 31 }
    - script: { name: a correct run with the seed 47, reads: false, timeout: 300, run: kvcheck storm --seed 47 }
