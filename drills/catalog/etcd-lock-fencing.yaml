# yaml-language-server: $schema=drill.schema.json
# Repeats a finding of Jepsen's analysis of etcd 3.4.3 (Kyle Kingsbury, 2020): https://jepsen.io/analyses/etcd-3.4.3
title: A lock's holder is paused; fencing saves it
believes: A lease lock alone loses updates when its holder is paused. A write that carries the lock's revision as a fencing token loses none.
teaches: [fencing, lease, distributed-lock, distributed-time, consensus, jepsen, mistakes, first-steps]
store: etcd
workload: {kind: lease-lock, clients: 3, rate: 15/s, lease-seconds: 2, deadline: 1s}
timeline:
  - steady: 3s
  - provoke: 12s # it must outlast the lease, and with the timers of K3s etcd grants no less than 8 s
  - steady: 3s
decision:
  ask: How does {site} protect the data behind a distributed lock?
  trade-off: >-
    A lease frees the lock of a dead holder, but nobody can tell a dead holder from a slow one. So either the guarded resource checks each
    write, or two holders can write at once.
  options:
    - use: a lease alone
      variant: lease-only
      guarantee: Usually one client works at a time. That is enough if the lock only saves double work.
      drawback: A holder that is paused for longer than its lease overwrites the work of later holders, and no client sees an error.
    - use: a fencing token
      variant: fencing-token
      guarantee: The resource rejects each write of a holder whose lock has ended, however long that holder was paused.
      drawback: The resource must compare the token in the same atomic step as the write, and clients must repeat rejected work.
  alternatives:
    - use: compare-and-set without a lock
      guarantee: A write succeeds only if the value is unchanged since the read. No lease and no clock is involved.
      drawback: Under contention, most attempts fail and repeat their work.
runbook:
  incident: Updates are lost under an etcd lock
  notice: Acknowledged updates are missing, although each writer held the lock. No client logged an error.
  pager: |
    Usually nothing. A counter is too low, or a job ran twice. Around that time one client stood still for longer than its lease: a long garbage
    collection, a suspended virtual machine, a throttled container, or a lost network. etcd is healthy.

    Jepsen's analysis of etcd 3.4.3 found the same: an etcd lock alone does not give mutual exclusion (https://jepsen.io/analyses/etcd-3.4.3).
  first:
    - etcd-members
    - do: Which leases exist?
      run: etcdctl lease list
      shows: |
        The id of each lease. `lease timetolive ID --keys` shows its granted time and the lock keys that end with it. Compare that time with the
        longest gap in the log of each client.
  decide:
    - see: A client's log has a gap longer than its lease, and a write right after it.
      is: Its lock expired during the gap. It wrote a value that it had read before.
      do: Stop that client. Repeat the updates that others made during the gap.
    - see: No client has such a gap, but one logged errors of its keep-alive.
      is: It was cut off from etcd, and could still reach the guarded resource.
      do: Treat the time of those errors as the gap.
    - see: No gap and no error.
      is: Some code writes without the lock, or reads before it has the lock.
      do: Search the code for each write to that resource.
  mitigate:
    - do: Run a single writer until each write is fenced. A longer lease makes the loss rarer, but does not end it.
    - do: |
        Keep the create revision of the lock key as the token. Write to etcd in a transaction that compares the key's create revision with the
        token. Any other resource must store the highest token that it has seen, and reject each write with a lower one.
  verify: [etcd-healthy]
  after: Count rejected writes in a metric. Each one is a pause that would have lost updates. To check the lock just before the write does not help, because the pause can come after that check.
