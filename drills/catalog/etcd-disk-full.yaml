# yaml-language-server: $schema=drill.schema.json
title: The etcd leader's disk is full
believes: A leader that dies of a full disk costs one election and no acknowledged write, and comes back once there is space.
teaches: [capacity, leader-election, durability]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: disk-full, target: leader, for: 10s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # election timers, not the disk: it stands where data lie in memory too
  - lost-writes: 0 # what it acknowledged last is in its log, though its database could not take it
  - linearizable
  - elections: {at-most: 2}
decision: etcd-space
runbook:
  incident: etcd disk full
  notice: One member dies at each start with "no space left on device".
  pager: |
    One member is down and dies again at each start. Its log ends with "no space left on device". The others serve, after one election if it
    led. On a K3s server the kubelet reports disk pressure and evicts pods, because images and logs share the disk.

    A full disk does not kill at once: etcd reserves 64 MB for its log, and dies when the database or the log must grow.
  first:
    - etcd-members
    - etcd-node
    - do: Is the disk full, or out of inodes? Check this on the other members too. They hold the same data and fill at the same pace.
      where: member
      run: df -h {etcd-data} && df -i {etcd-data}
    - do: What has grown?
      where: member
      run: du -xh --max-depth=2 {etcd-data} | sort -h | tail -n 5
      shows: "If this is small, search above: `du -xh --max-depth=3 /var | sort -h | tail`."
  decide:
    - see: "`df` shows 100 %, and the process dies."
      is: The disk is full.
      do: Make space with the steps below, then start the member.
    - see: "\"database space exceeded\", and no process dies."
      is: etcd's own quota is full, not the disk.
      do: See `etcd-quota-full`.
    - see: "`df -h` shows space, and `df -i` shows 100 %."
      is: No inodes are left.
      do: Delete many small files, such as old container logs.
    - etcd-no-quorum
  mitigate:
    - do: |
        Make space with what is not etcd's: old journals, unused images (`k3s crictl rmi --prune`), snapshots that have been copied elsewhere.
        Never delete anything below `member/wal` or `member/snap`: that is acknowledged data.
      where: member
      change: "{vacuum-journal}"
    - do: Start the member. It replays its log, and fetches the rest from the leader.
      where: member
      change: "{etcd-start}"
  verify:
    - etcd-healthy
    - do: Every member has room for twice its database.
      where: member
      run: df -h {etcd-data}
  after: |
    Alert on the free space of the file system (`node_filesystem_avail_bytes`), before the kubelet's own threshold. etcd has no metric for it.
    If the database is mostly free pages, defragment it later, one member at a time. That needs as much free space as the database is big.
