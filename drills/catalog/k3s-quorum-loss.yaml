# yaml-language-server: $schema=drill.schema.json
title: Two of three K3s servers die, and the API fails
believes: Without etcd's majority no server accepts a write, and the recovery needs no API and loses no acknowledged write.
teaches: [quorum, control-plane, disaster-recovery, consensus, cap-and-pacelc]
store: kubernetes
workload: {clients: 9, rate: 45/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 4s
  - inject: {fault: kill, target: quorum, for: 15s}
  - await: {redundancy: full, within: 3m}
  - steady: 4s
expect:
  - writes-stop
  - write-gap: {at-most: predicted} # as long as the fault is held, then a restart and an election
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 2}
decision: k3s-servers
runbook:
  pager: |
    Nothing can be changed through any server: "etcdserver: request timed out", "context deadline exceeded" or "connection refused". A server that is
    left may answer from its cache, so that dashboards look healthy and never change. After some seconds K3s restarts there too, and cannot start alone.

    Pods and Services keep running. Nothing is scheduled, replaced or renewed.
  first:
    - k3s-servers
    - do: Which servers still have their data?
      where: each
      run: ls -l "$DATA_DIR/server/db/etcd/member/wal"
      shows: Files that end in `.wal`.
  decide:
    - see: Enough servers to make a majority have their data.
      is: A quorum that can come back. Nothing acknowledged is lost.
      do: Start one more server, and do nothing else. This is worth hours.
    - see: The data of a majority is gone for good.
      is: A permanent loss.
      do: See `k3s-quorum-loss-permanent`.
    - see: All servers run, and `has_leader` is 0 on all.
      is: A broken network between the servers.
      do: Check port 2380. See `etcd-partition-halves`.
    - k3s-one-down
  mitigate:
    - do: Start the servers that have their data.
      where: member
      change: "{etcd-start}"
  verify: [k3s-healthy]
  after: Look at what should have happened meanwhile, such as CronJobs and the renewal of certificates.
