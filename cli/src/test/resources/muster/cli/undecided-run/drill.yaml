# yaml-language-server: $schema=drill.schema.json
title: The etcd leader dies
believes: Losing the leader stops writes for one election, and loses no acknowledged write.
teaches: [consensus, leader-election, quorum]
store: etcd
workload: {clients: 3, rate: 30/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 2s
  - inject: {fault: kill, target: leader, for: 8s}
  - await: {redundancy: full, within: 30s}
  - steady: 2s
expect:
  - write-gap: {at-most: predicted} # from the timers in force: K3s runs 500/5000 ms, stock etcd 100/1000 ms
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 2} # the second one is for a vote that splits
decision: etcd-timers
runbook: {symptom: none, first: none, decide: none, verify: none}
