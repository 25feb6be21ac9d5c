# yaml-language-server: $schema=drill.schema.json
title: Your broadcast loses messages
believes: Every message reaches every node, although links lose packets, fail in one direction, and split the cluster.
teaches: [gossip, eventual-consistency, network-partition, own-program]
store: nodes
workload: {kind: broadcast, clients: 5, rate: 20/s}
timeline:
  - steady: 4s
  - inject: {fault: {loss: {to: peers, percent: 30}}, target: first, for: 3s}
  - inject: {fault: {cut: {from: rest, direction: in}}, target: first, for: 4s}
  - inject: {fault: {cut: {from: rest}}, target: minority, for: 6s}
  - steady: 2s
decision: own-program
runbook: gossip-diverges
