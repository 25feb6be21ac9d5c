# yaml-language-server: $schema=drill.schema.json
title: The etcd leader is cut off from its peers
believes: The majority elects a new leader, the old leader commits nothing, and no acknowledged write is lost.
teaches: [network-partition, leader-election, stale-reads, quorum, consensus, eventual-consistency, cap-and-pacelc]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: {isolate: {from: peers}}, target: leader, for: 15s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # one election among the majority
  - stale-local-reads # the member that is cut off answers serializable reads with what it knew
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 2} # the second one is for a vote that splits
decision: etcd-timers
runbook: etcd-network-partition
