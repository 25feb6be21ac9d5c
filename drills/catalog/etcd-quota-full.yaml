# yaml-language-server: $schema=drill.schema.json
title: etcd's database is full
believes: A full quota stops every write and loses none, reads continue, and freeing space takes seconds.
teaches: [capacity, disaster-recovery, alarms]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: quota-full, target: leader, for: 5s} # K3s's controllers give up after 10 s, and their servers with them
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - writes-stop
  - write-gap: {at-most: predicted} # as long as the fault is held, then compaction and defragmentation
  - lost-writes: 0
  - linearizable # a write that was under way when the space ran out got the error, and may stand all the same
  - elections: {at-most: 1} # large writes may cost the leader a heartbeat
decision: etcd-space
runbook:
  incident: etcd database full
  notice: 'Writes fail with "mvcc: database space exceeded". Reads work.'
  pager: |
    Nothing can be changed through the Kubernetes API: "etcdserver: mvcc: database space exceeded". Reads work. Nodes become NotReady,
    because their heartbeats are writes. On K3s, whole servers restart about every 15 s, because their controllers cannot renew their leases.
  first:
    - etcd-alarms
    - do: How big is the database, and how much of it is in use?
      run: etcdctl endpoint status -w json
      shows: |
        `dbSize` far above `dbSizeInUse`: old history and free pages. Close together: live data. The quota counts `dbSize` (2 GiB unless set).
        etcdctl 3.4 shows `dbSize` only.
  decide:
    - see: The alarm is `NOSPACE`, and all members answer.
      is: The quota is full. No quorum is lost.
      do: Stop what writes too much. Then compact, defragment and disarm, in this order.
    - see: No alarm, and the error comes back after each restart of K3s.
      is: The same. K3s disarms its member's alarm when it starts, and the next write raises it.
      do: The same.
    - see: One member dies with "no space left on device".
      is: A full disk.
      do: See `etcd-disk-full`.
    - etcd-no-quorum
  mitigate:
    - do: Compact the history up to the current revision. Watches from older revisions must start again.
      change: |
        {etcd-require-all}
        revision=$(etcdctl endpoint status -w json | grep -oE '"revision":[0-9]+' | cut -d : -f 2 | sort -n | head -n 1)
        etcdctl --command-timeout=60s compaction --physical "$revision"
    - do: Defragment one member after the other, the leader last. A member does not answer meanwhile.
      change: |
        {etcd-require-all}
        for url in $(etcdctl endpoint status | awk -F ', ' '{ print /, true, false, /, $1 }' | sort | cut -d ' ' -f 2); do
          ETCDCTL_ENDPOINTS=$url etcdctl --command-timeout=60s defrag
        done
    - do: Disarm the alarm. Before the defragmentation, the next write would raise it again.
      change: |
        ! etcdctl alarm list | grep -q CORRUPT || refuse "a member has other data than the rest: replace it first"
        etcdctl alarm disarm
  verify:
    - etcd-healthy
    - etcd-alarms
    - etcd-write
  after: |
    Find who wrote it: `kubectl get --raw /metrics | grep apiserver_storage_objects` counts objects of each kind. Usual ones are events, leases,
    Helm releases and custom resources. If the data is needed, raise the quota on every member (K3s: `--etcd-arg=quota-backend-bytes=BYTES`),
    up to 8 GiB. Alert on `etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.8`.
