# yaml-language-server: $schema=drill.schema.json
title: The etcd leader dies
believes: Losing the leader stops writes for one election, and loses no acknowledged write.
teaches: [consensus, leader-election, quorum]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: kill, target: leader, for: 15s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # from the timers in force: K3s runs 500/5000 ms, stock etcd 100/1000 ms
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 2} # the second one is for a vote that splits
decision: etcd-timers
runbook:
  pager: |
    Writes to the Kubernetes API hang or fail for some seconds, then work again by themselves. Controllers log "etcdserver: request timed
    out, possibly due to previous leader failure" or "etcdserver: no leader". Running pods are not affected.

    An election alone fires none of the usual etcd alerts: each waits for a minute or more. One member stays down, and that does fire.
  first: [etcd-members, etcd-alarms, etcd-node]
  decide:
    - see: The others have a new leader, and the index rises.
      is: The leader died, and the election is over.
      do: Do not touch etcd. Find out why the old leader died, and start it.
    - see: No leader yet, a majority answers, and less than 4 s (K3s 20 s) have passed.
      is: The election is still running. A split vote takes a second round.
      do: Wait.
    - see: No leader after that time, although a majority answers.
      is: The members do not hear each other, or their disks are too slow.
      do: Check port 2380 between the servers. See `etcd-partition-halves`.
    - etcd-no-quorum
    - etcd-hangs
    - etcd-unstable
  mitigate:
    - do: Start the dead member with its data. It catches up by itself.
      where: member
      change: "{etcd-start}"
  verify: [etcd-healthy, etcd-write]
  after: |
    Find the cause: memory, disk, or a person. A cluster of three without one member tolerates no further loss, so plan no upgrades until
    it is whole.

    A client with a long deadline waits longer than the outage: a write that was sent to a follower just before it noticed fails only after
    5 s plus twice the election timeout. That is 7 s with stock timers and 15 s with those of K3s. Shorter deadlines in clients help.
