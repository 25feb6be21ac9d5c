# yaml-language-server: $schema=drill.schema.json
title: Every etcd member is restarted in turn
believes: If each member catches up before the next one restarts, a rolling restart costs only leadership transfers.
teaches: [maintenance, upgrade, leadership-transfer, consensus]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: stop, target: first, for: 3s}
  - await: {redundancy: full, within: 30s}
  - steady: 2s
  - inject: {fault: stop, target: second, for: 3s}
  - await: {redundancy: full, within: 30s}
  - steady: 2s
  - inject: {fault: stop, target: third, for: 3s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # the longest of them: a handover, each time the member that leads is stopped
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 3} # leadership may move to the member that is next
decision: etcd-members
runbook:
  incident: etcd rolling restart
  notice: Planned restart or upgrade of all servers.
  pager: |
    During an upgrade, each server is away for a while. The leader changes once or more, and clients of the restarting member reconnect
    elsewhere. Nobody should notice more than that.

    What goes wrong is haste: the second member restarts while the first is still catching up. With three members, that is a lost quorum.
  first: [etcd-members, etcd-alarms]
  decide:
    - see: Every voter answers, and all have one leader and nearly the same index.
      is: The cluster is whole.
      do: Restart the next server.
    - see: The last member runs, but its index is far behind.
      is: It is still replaying its log or fetching a snapshot.
      do: Wait. "active" in systemd and "Ready" in Kubernetes are not enough.
    - see: The last member does not come back.
      is: A failed upgrade of one member.
      do: Stop the maintenance. Two of three carry the cluster; repair this one first.
    - etcd-no-quorum
  mitigate:
    - etcd-snapshot
    - do: Restart one member. The block waits until it serves again; only then go on to the next.
      where: member
      change: "{etcd-restart}"
  verify:
    - etcd-healthy
    - do: Every member runs the new version.
      run: etcdctl endpoint status -w json
      shows: Compare `version` of all members.
  after: |
    Upgrade one minor version at a time. No member can return to the older version after the cluster version has risen.
