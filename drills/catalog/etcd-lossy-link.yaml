# yaml-language-server: $schema=drill.schema.json
title: The etcd leader's network loses one packet in five
believes: TCP retransmits lost packets, so packet loss costs latency and at most a few elections, and no acknowledged write.
teaches: [packet-loss, heartbeat, leader-election, consensus, delivery-semantics]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: {loss: {to: peers, percent: 20}}, target: leader, for: 20s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: 10s} # a leader that is not heard for one election timeout is replaced
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 20} # each time the leader is not heard for one election timeout
decision: etcd-timers
runbook: etcd-slow-writes
