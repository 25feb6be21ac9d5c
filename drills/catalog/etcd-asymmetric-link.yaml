# yaml-language-server: $schema=drill.schema.json
title: An etcd follower stops hearing the leader
believes: A one-way link failure affects one member, and changes neither the leader nor the term.
teaches: [network-partition, pre-vote, leader-election, consensus]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: {cut: {from: one, direction: in}}, target: follower, for: 12s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # nothing is elected, so none is foretold
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 0} # the other follower hears the leader, and refuses its vote
decision: etcd-members
runbook: etcd-network-partition
