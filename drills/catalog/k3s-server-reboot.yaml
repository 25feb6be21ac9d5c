# yaml-language-server: $schema=drill.schema.json
title: A K3s server is rebooted
believes: A clean reboot transfers the leadership, stops writes for less time than an election, and the server comes back by itself.
teaches: [maintenance, leadership-transfer, redundancy]
store: etcd
needs: k3s
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: reboot, target: leader, for: 5s} # and for as long as its node is away
  - await: {redundancy: full, within: 2m}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # a handover, as long as systemd asks k3s to end before the network goes
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 2}
decision: k3s-servers
runbook: k3s-server-down
