# yaml-language-server: $schema=drill.schema.json
title: The active controller manager's server dies
believes: Another server takes the controller-manager's lease after it expires; until then controllers make no progress, but no work is lost.
teaches: [leases, leader-election, reconciliation, eventual-consistency, idempotency]
store: k3s-controllers
needs: k3s
workload: {kind: insert, clients: 6, rate: 4/s, keys: 8, reads: 25%, deadline: 1s}
timeline:
  - steady: 4s
  - inject: {fault: kill, target: leader, for: 26s}
  - await: {redundancy: full, within: 2m}
  - steady: 4s
expect:
  - write-gap: {at-most: predicted} # a write is a ReplicaSet that its controller observed; 15 s of lease, and who looks when
  - lost-writes: 0
  - elements-stay
  - elections: {at-most: 2} # holders of the lease kube-controller-manager
decision: k3s-servers
runbook: k3s-lease-failover
