# yaml-language-server: $schema=drill.schema.json
title: The active controller manager's server dies
believes: Another server takes the controller-manager's lease after it expires; until then controllers make no progress, but no work is lost.
teaches: [leases, leader-election, reconciliation, eventual-consistency, idempotency]
store: k3s-controllers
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
runbook:
  pager: |
    A Deployment that was changed creates no pods, and a deleted pod is not replaced, for 13 s to 24 s, while the API answers within milliseconds. It takes
    up to 10 s longer if the same server led etcd.
  first:
    - k3s-leases
    - do: Has the controller seen the change?
      run: kubectl get deployments -A -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name,GENERATION:.metadata.generation,OBSERVED:.status.observedGeneration
      shows: As long as the last two differ, no controller has seen the change.
  decide:
    - k3s-lease
    - see: "`OBSERVED` has caught up, and pods are missing."
      is: The controllers work. Something refuses the pods.
      do: Read the events of the ReplicaSet. Quotas and admission webhooks are the usual reasons.
    - k3s-no-quorum
  mitigate:
    - do: Wait. The next holder finds everything that was requested meanwhile. Do not delete the lease.
  verify:
    - k3s-leases
  after: If 24 s are too long for a workload, run more replicas, so that nothing must be replaced at once.
