# yaml-language-server: $schema=drill.schema.json
title: The active scheduler's server dies
believes: Another server takes the scheduler's lease after it expires; until then pods stay pending, but none is lost.
teaches: [leases, leader-election, scheduling, distributed-time]
store: k3s-scheduler
needs: k3s
workload: {kind: insert, clients: 6, rate: 4/s, keys: 8, reads: 25%, deadline: 1s}
timeline:
  - steady: 4s
  - inject: {fault: kill, target: leader, for: 26s}
  - await: {redundancy: full, within: 2m}
  - steady: 4s
expect:
  - write-gap: {at-most: predicted} # a write is a pod that gets its node; 15 s of lease, and who looks when
  - lost-writes: 0
  - elements-stay
  - elections: {at-most: 2} # holders of the lease kube-scheduler
decision: k3s-servers
runbook: k3s-lease-failover
