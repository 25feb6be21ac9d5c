# yaml-language-server: $schema=drill.schema.json
title: An etcd member is lost with its data and replaced
believes: A lost member is replaced under load without a write outage. Until the new member votes, the cluster tolerates no other failure.
teaches: [membership, learner, quorum, recovery, consensus]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject:
      fault: lose-data
      target: follower
      for: 45s
      steps:
        - steady: 3s # 2 of 3 voters: quorum 2, tolerates 0
        - action: {do: replace, target: hit, within: 35s} # 2 of 2 voters: quorum 2, tolerates 0
        - await: {redundancy: full, within: 7s} # 3 of 3 voters: quorum 2, tolerates 1
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: 800ms} # nothing is elected, which would take at least 900 ms: the leader stays, and a learner has no vote
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 0}
decision: etcd-members
runbook:
  incident: etcd member lost with its data
  notice: One member does not come back, because its disk is gone or its database is damaged.
  pager: |
    One member does not come back: its disk is gone, its database is damaged, or its machine was reinstalled. The others serve. If it starts
    without its data, etcd refuses: "member ... has already been bootstrapped". Three voters of which one is dead tolerate no further loss.
  first:
    - etcd-members
    - do: Note the ID of the dead member. No other member may be a learner.
      run: etcdctl member list -w table
      shows: |
        `started` means only that the member has joined once. It says nothing about its health.
    - etcd-node
  decide:
    - see: The data is only out of reach, because a server is off or a disk is not mounted.
      is: A member that is down.
      do: Bring it back with its data. It catches up by itself.
    - see: The data is lost or damaged, and a majority serves.
      is: A lost member.
      do: Replace it with the steps below, one member at a time.
    - etcd-no-quorum
  mitigate:
    - do: Save a snapshot while a majority serves.
      where: survivor
      change: "{etcd-save}"
    - do: Stop the lost member, also for the next boot. Leave this out if its machine is gone.
      where: member
      change: "{etcd-retire}"
    - do: |
        Remove the dead member first. Adding before removing makes four voters of which three must agree, with three alive: the next mistake
        stops all writes. A removal cannot be undone: the member's data can never run again, and it must copy all from the others.
      where: survivor
      change: "{etcd-remove}"
    - do: |
        Move its old data away, and let it join as a learner. A learner has no vote, so a wrong address does no harm. Nothing is deleted: the
        block prints where the data is, from where you can move it back. On a reinstalled K3s server, first delete the secret
        `NAME.node-password.k3s` in `kube-system`, or K3s rejects the node.
      where: member
      change: "{etcd-add}"
    - do: |
        It becomes a voter when it has caught up. K3s promotes it by itself, and removes a learner that makes no progress for five minutes.
      where: survivor
      change: "{etcd-promote}"
  verify:
    - etcd-healthy
    - do: The new ID has replaced the old one, and no member is a learner.
      run: etcdctl member list -w table
  after: |
    If a step failed, the cluster is no worse than before, as long as nobody touched a second member. Delete the old data when nobody misses it.

    On K3s, the Node stays, with its labels and taints. Delete it only if its machine is off for good, or after `k3s-killall.sh` there. Containers
    outlive a stopped K3s, and Kubernetes starts the pods of a deleted Node elsewhere: a PostgreSQL primary could run twice.
