# yaml-language-server: $schema=drill.schema.json
title: Two of three K3s servers die, and the API fails
believes: Without etcd's majority no server accepts a write, and the recovery needs no API and loses no acknowledged write.
teaches: [quorum, control-plane, disaster-recovery, consensus, cap-and-pacelc]
store: kubernetes
needs: k3s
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
runbook: etcd-quorum-loss
