# yaml-language-server: $schema=drill.schema.json
title: A network partition splits the etcd cluster
believes: The majority elects a new leader, the minority with the old leader commits nothing, and it rejoins when the partition ends.
teaches: [network-partition, quorum, split-brain, consensus, cap-and-pacelc]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: {cut: {from: rest}}, target: minority, for: 15s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # one election in the part with the majority
  - stale-local-reads
  - lost-writes: 0
  - linearizable # two leaders that both committed would show here
  - elections: {at-most: 2} # the second one is for a vote that splits
decision: etcd-members
runbook: etcd-network-partition
