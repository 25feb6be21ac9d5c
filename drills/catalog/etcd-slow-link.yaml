# yaml-language-server: $schema=drill.schema.json
title: The etcd leader is 50 ms away from its peers
believes: A delay far below the election timeout costs no election. A write through the leader takes one round trip longer, and one through a follower two.
teaches: [latency, heartbeat, leader-election, consensus, cap-and-pacelc]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: {delay: {to: peers, latency: 50ms, jitter: 5ms}}, target: leader, for: 20s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted}
  - write-latency: {at-most: 200ms} # most clients write through followers: two round trips, and the disks
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 0}
decision: etcd-timers
runbook: etcd-slow-writes
