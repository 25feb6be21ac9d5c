# yaml-language-server: $schema=drill.schema.json
title: A K3s node with the PostgreSQL primary is lost
believes: etcd and the API are back after one election, pods on other nodes keep running; PostgreSQL needs a promotion, which Kubernetes does not perform.
teaches: [fate-sharing, failover, node-failure, rpo, replication]
store: postgres
needs: k3s
also-observe: [etcd, k3s-pods]
workload: {clients: 8, rate: 100/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 10s # three stores are connected to at once
  - inject:
      fault: node-loss
      target: primary
      for: 75s # the node is called NotReady after 40 s to 55 s, as the node monitor's grace period has it
      steps:
        - steady: 3s # in place of detection: an operator's time, or the time-out of a tool
        - action: {do: promote, target: standby, within: 10s} # a plain StatefulSet promotes nobody
  - await: {redundancy: full, within: 3m}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # the drill's own waiting, then the promotion
  - losses-salvaged
decision: postgres-place
runbook:
  incident: K3s node with the PostgreSQL primary lost
  notice: PostgreSQL accepts no write, and one node, etcd member and API server are unreachable.
  pager: |
    Several alerts with one cause: PostgreSQL accepts no write, kubectl hangs and then works, one etcd member and one API server are unreachable. The node
    stays Ready for 40 s to 55 s more. Its pods are listed as Running for another five minutes.
  first:
    - k3s-nodes
    - do: What ran on the lost node?
      run: kubectl get pods -A -o wide --field-selector=spec.nodeName="$NODE"
      shows: CoreDNS may have been there. Then names do not resolve either.
    - postgres-receiver
    - postgres-received
  decide:
    - see: The node answers by ssh or on its console.
      is: It is isolated, not lost. Its primary still accepts writes.
      do: Do not promote yet. See `k3s-node-partition`.
    - see: The node is off, and can be back soon with its disk.
      is: A short outage.
      do: Switch it on. Nothing is lost.
    - see: The node is off for long.
      is: A lost primary. Kubernetes promotes nobody, and does not restart the pod elsewhere.
      do: Promote the standby with the steps below.
    - k3s-no-quorum
  mitigate:
    - do: Make sure that the node stays off, by its power switch. Nothing on it hears kubectl now.
    - do: Promote the standby. This cannot be undone.
      where: new-primary
      change: "{postgres-promote}"
    - do: |
        Do not delete the old pod with `--force` while the node may run: its volume could be mounted twice. Keep that volume. What the old primary had
        acknowledged and not sent is only there.
  verify: [postgres-write]
  after: |
    If the outage of both together is too much, keep PostgreSQL off the servers by node affinity. The leader of etcd goes where its election takes it.
