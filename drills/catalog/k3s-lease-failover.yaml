# yaml-language-server: $schema=drill.schema.json
title: The active scheduler's server dies
believes: Another server takes the scheduler's lease after it expires; until then pods stay pending, but none is lost.
teaches: [leases, leader-election, scheduling, distributed-time]
store: k3s-scheduler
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
runbook:
  pager: |
    New pods stay Pending without an event for 13 s to 24 s, while the API answers within milliseconds. Rollouts and Jobs stand still, and then catch
    up. It takes up to 10 s longer if the same server led etcd.
  first:
    - k3s-leases
    - do: Which pods wait?
      run: kubectl get pods -A --field-selector=status.phase=Pending
  decide:
    - k3s-lease
    - see: Pending pods have an event such as "Insufficient cpu".
      is: The scheduler works, and finds no node.
      do: Free resources or add a node.
    - see: The leases change their holders again and again.
      is: A server cannot renew within 10 s, because its etcd is slow.
      do: Check the disk of that server.
    - k3s-no-quorum
  mitigate:
    - do: Wait. Another server takes the lease 15 s after its last renewal. Do not delete the lease, because a slow holder would act next to the new one.
  verify:
    - k3s-leases
    - do: No pod is Pending.
      run: kubectl get pods -A --field-selector=status.phase=Pending
  after: Shorter leases are no solution. They change hands whenever a disk is slow for a moment.
