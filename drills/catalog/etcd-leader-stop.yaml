# yaml-language-server: $schema=drill.schema.json
title: The etcd leader shuts down cleanly
believes: A leader transfers its leadership before it stops, so a planned restart causes almost no write outage.
teaches: [leadership-transfer, maintenance, leader-election, consensus]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: stop, target: leader, for: 15s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # a handover takes milliseconds; an election would take the election time-out
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 2}
decision: etcd-timers
runbook:
  pager: |
    During a restart or an upgrade of a server, the leader changes and the term rises by one. A few calls that were under way on that member
    fail. No other call waits noticeably.

    If a planned restart costs seconds, the process was killed and not stopped.
  first: [etcd-members, etcd-node]
  decide:
    - see: The log ends with an orderly shutdown, and writes paused for milliseconds.
      is: A planned stop. The leader handed over first.
      do: Continue the maintenance when the member is back and has caught up.
    - see: systemd reports `code=killed, status=9/KILL`, and writes paused for seconds.
      is: The process was killed, by a stop timeout, by the kernel for lack of memory, or by hand.
      do: Find out what kills it before you restart the next server.
    - etcd-one-down
    - etcd-no-quorum
  mitigate:
    - do: Start the member if the maintenance is over.
      where: member
      change: "{etcd-start}"
  verify: [etcd-healthy]
  after: |
    Restart one server at a time, and the next one only after all voters have caught up. The leader does not return to its old place, and
    need not. A crash hands over nothing: `etcd-leader-kill` measures that.
