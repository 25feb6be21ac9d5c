# yaml-language-server: $schema=drill.schema.json
title: The etcd leader dies
believes: Losing the leader stops writes for one election, and loses no acknowledged write.
teaches: [consensus, leader-election, quorum, first-steps]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: kill, target: leader, for: 15s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # from the timers in force: K3s runs 500/5000 ms, stock etcd 100/1000 ms
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 2} # the second one is for a vote that splits
decision: etcd-timers
runbook: etcd-member-down
