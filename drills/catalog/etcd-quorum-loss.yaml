# yaml-language-server: $schema=drill.schema.json
title: etcd loses its quorum
believes: Without a majority nothing can be written, the remaining members still answer local reads, and the recovery loses no acknowledged write.
teaches: [quorum, consensus, stale-reads, disaster-recovery, cap-and-pacelc, first-steps]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: kill, target: quorum, for: 12s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - writes-stop
  - local-reads-answer
  - write-gap: {at-most: predicted} # as long as the fault is held, then a restart and an election
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 2}
decision: etcd-members
runbook: etcd-quorum-loss
