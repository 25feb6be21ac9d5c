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
runbook: etcd-member-down
