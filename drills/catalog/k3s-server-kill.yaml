# yaml-language-server: $schema=drill.schema.json
title: The K3s server whose etcd leads dies
believes: The API of the other servers pauses for one election of etcd, loses no acknowledged write, and locks hold.
teaches: [control-plane, leader-election, optimistic-locking, consensus]
store: kubernetes
needs: k3s
workload: {clients: 9, rate: 45/s, keys: 16, reads: 50%, swaps: 10%, deadline: 1s}
timeline:
  - steady: 4s
  - inject: {fault: kill, target: leader, for: 20s}
  - await: {redundancy: full, within: 2m}
  - steady: 4s
expect:
  - write-gap: {at-most: predicted} # an election of etcd with K3s's timers; the API adds milliseconds
  - lost-writes: 0
  - linearizable # the compare-and-sets among the writes: a resourceVersion is never written over twice
  - elections: {at-most: 2} # the second one is for a vote that splits
decision: k3s-servers
runbook: k3s-server-down
