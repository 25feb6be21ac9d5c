# yaml-language-server: $schema=drill.schema.json
title: Two PostgreSQL primaries accept writes
believes: A standby that is promoted while the old primary runs causes a split brain; what the losing side acknowledged is identified and salvaged before it is rewound.
teaches: [split-brain, fencing, timeline, salvage, replication, cap-and-pacelc, first-steps]
store: postgres
workload: {clients: 8, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject:
      fault: {isolate: {from: peers}} # the servers do not hear each other; clients reach both
      target: primary
      for: 14s
      steps:
        - steady: 3s
        - action: {do: promote, target: standby, within: 10s} # by somebody who took the primary for dead
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - losses-salvaged
decision: postgres-fencing
runbook: postgres-split-brain
