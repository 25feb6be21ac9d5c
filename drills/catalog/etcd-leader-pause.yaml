# yaml-language-server: $schema=drill.schema.json
title: The etcd leader is suspended
believes: A suspended leader costs as much as a dead one. One election replaces it, and it steps down when it resumes.
teaches: [gray-failure, leader-election, lease, consensus, delivery-semantics, distributed-time]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: pause, target: leader, for: 12s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # its followers hear nothing from the last heartbeat on, as if it were dead
  - lost-writes: 0
  - linearizable # a leader that wakes must not answer from what it knew
  - elections: {at-most: 2} # the second one is for a vote that splits
decision: etcd-timers
runbook:
  incident: etcd member hangs
  notice: One member accepts connections and answers nothing. Its clients hang.
  pager: |
    The cluster has a new leader, and some callers still hang: those whose connection ends at the member that does not run. Nothing refuses
    them. The kernel of that node accepts their connections, the process does not read them, and each call runs into its own deadline. A
    check that only opens a connection reports success.
  first:
    - etcd-members
    - do: Is the process stopped, waiting for a disk, or starved?
      where: member
      run: "{etcd-process}"
      shows: |
        In `STAT`, `T` is stopped and `D` waits for a disk. `R` or `S` with a silent port is starved.
    - do: What is the machine short of?
      where: member
      run: grep some /proc/pressure/cpu /proc/pressure/io /proc/pressure/memory
      shows: "`avg10` is the share of the last 10 s in which processes had to wait, in percent. Above 20 is a lot."
    - etcd-node
  decide:
    - see: The port accepts connections, `STAT` is `T`, or the whole machine hangs.
      is: A paused process, or a virtual machine that is being migrated or snapshotted.
      do: Wait if the pause is known and short. Otherwise stop the member.
    - see: "`STAT` is `D`, and the pressure of `io` is high."
      is: The disk hangs.
      do: Stop the member. It must not lead again on that disk.
    - see: The port refuses connections.
      is: The process is dead, not slow.
      do: See `etcd-member-down`.
    - etcd-cut-off
    - etcd-unstable
  mitigate:
    - do: |
        Stop a member that hangs again and again. A member that is down is better than one that accepts connections and answers nothing. If the
        command hangs too, switch the machine off.
      where: member
      change: "{etcd-stop}"
    - do: Start it again when the cause is gone.
      where: member
      change: "{etcd-start}"
  verify: [etcd-healthy]
  after: |
    Give each client call a deadline, and turn on keep-alive pings. A longer election timeout is right only for pauses that are known and
    short, because it also makes each real failover longer.
