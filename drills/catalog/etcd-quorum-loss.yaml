# yaml-language-server: $schema=drill.schema.json
title: etcd loses its quorum
believes: Without a majority nothing can be written, the remaining members still answer local reads, and the recovery loses no acknowledged write.
teaches: [quorum, consensus, stale-reads, disaster-recovery, cap-and-pacelc]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: kill, target: quorum, for: 12s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - writes-stop
  - local-reads-answer
  - write-gap: {at-most: predicted} # as long as the fault is held, then a restart and an election
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 2}
decision: etcd-members
runbook:
  pager: |
    Nothing can be changed through the Kubernetes API, and soon nothing can be read: kubectl times out, API servers restart. Pods keep
    running, but nothing replaces one that dies. etcd reports "etcdserver: no leader" or "request timed out".
  first:
    - do: Count first. Query each member separately. This works without a quorum.
      run: etcdctl endpoint status -w table
      shows: |
        Write down `RAFT TERM` and `RAFT INDEX` of each member that answers. The highest term, and among equals the highest index, has the
        newest data. `member list` and `--cluster` need a quorum from etcd 3.5 on.
    - etcd-node
    - do: Is the data still there, also where the member is down?
      where: each
      run: ls -l {etcd-data}/member/wal
      shows: Files that end in `.wal`. An empty or missing folder is lost data.
  decide:
    - see: Enough servers to make a majority still have their data.
      is: A quorum that can come back. No acknowledged write is lost.
      do: Start them, and do nothing else. This is worth hours of waiting for a machine.
    - see: The data of a majority is gone for good.
      is: A permanent loss.
      do: Rebuild the cluster from the member with the newest data. See `k3s-quorum-loss-permanent`.
    - see: All processes run, and none has a leader.
      is: A broken network between all members.
      do: Check port 2380. See `etcd-partition-halves`.
    - etcd-no-space
  mitigate:
    - do: Copy the data directory of every member that is down, before anything changes it.
      where: member
      change: "{etcd-copy}"
    - do: Start the members that have their data. The cluster elects by itself as soon as a majority runs.
      where: member
      change: "{etcd-start}"
  verify: [etcd-healthy, etcd-write, etcd-snapshot]
  after: |
    Find what the lost members shared: power, a switch, a disk that filled on all at the same pace, an upgrade.

    On K3s, the node condition `EtcdIsVoter` keeps its last value without a quorum. It means nothing then.
