# yaml-language-server: $schema=drill.schema.json
title: Your grow-only set is partitioned
believes: Every node ends with every element, although links lose packets, fail in one direction, and split the cluster.
teaches: [crdts, eventual-consistency, network-partition, own-program]
store: nodes
workload: {kind: g-set, clients: 5, rate: 20/s}
timeline:
  - steady: 4s
  - inject: {fault: {loss: {to: peers, percent: 30}}, target: first, for: 3s}
  - inject: {fault: {cut: {from: rest, direction: in}}, target: first, for: 4s}
  - inject: {fault: {cut: {from: rest}}, target: minority, for: 6s}
  - steady: 2s
decision: own-program
runbook: gossip-diverges
