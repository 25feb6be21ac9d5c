# yaml-language-server: $schema=drill.schema.json
title: A K3s node with the PostgreSQL primary is isolated
believes: Kubernetes does no fencing; the old primary acknowledges the writes that reach it until the partition ends, and each such write is identified and salvaged.
teaches: [fate-sharing, split-brain, fencing, partition, replication, cap-and-pacelc]
store: postgres
needs: k3s
also-observe: [etcd, k3s-pods]
workload: {clients: 8, rate: 100/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 10s # three stores are connected to at once
  - inject:
      fault: node-partition
      target: primary
      for: 75s # the node is called NotReady after 40 s to 55 s: does the old primary notice?
      steps:
        - steady: 3s
        - action: {do: promote, target: standby, within: 10s} # by somebody who took the node for dead
  - await: {redundancy: full, within: 3m}
  - steady: 5s
expect:
  - losses-salvaged
decision: postgres-fencing
runbook:
  incident: K3s node with the PostgreSQL primary isolated
  notice: The node is NotReady, but it answers on its console and its primary still accepts writes.
  pager: |
    The cluster reports a node as dead: it is NotReady after 40 s to 55 s. On the node itself, containers run, and PostgreSQL accepts writes from every
    client that still reaches it. Without a promotion, most clients have no primary. With one, there are two.
  first:
    - k3s-nodes
    - do: Is the node dead, or alone? Use its console, its management board, or ssh from another network.
    - postgres-receiver
  decide:
    - see: The node answers on its console, and nobody was promoted.
      is: An isolated primary.
      do: Stop PostgreSQL there first. Then promote the standby.
    - see: The node answers, and a standby was promoted.
      is: A split brain.
      do: Keep clients away from the old primary at once. See `postgres-split-brain`.
    - see: The node is off.
      is: A lost node.
      do: See `k3s-node-loss`.
    - see: The node can be neither reached nor switched off.
      is: A primary that may still accept writes.
      do: Promote only if the owner of the data accepts to lose them.
  mitigate:
    - do: On the node's console, stop K3s and PostgreSQL. Kubernetes cannot do it, because the kubelet does not hear the API.
      where: member
      change: "{postgres-stop-on-node}"
    - do: Promote the standby. This cannot be undone.
      where: new-primary
      change: "{postgres-promote}"
  verify: [postgres-write]
  after: |
    Synchronous replication makes an isolated primary wait instead of acknowledging. CloudNativePG and Patroni stop a primary that loses the API or its
    lease. A plain StatefulSet does neither.
