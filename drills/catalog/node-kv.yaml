# yaml-language-server: $schema=drill.schema.json
title: Your key-value store loses its leader
believes: The nodes act as one copy while their leader is killed, isolated or paused, and writes return after each fault.
teaches: [consensus, replication, linearizability, own-program]
store: raft-nodes
workload: {kind: lin-kv, clients: 10, rate: 40/s, keys: 3, outage: 15s}
timeline:
  - steady: 3s
  - inject: {fault: {isolate: {from: peers}}, target: leader, for: 6s}
  - await: {redundancy: full, within: 20s}
  - inject: {fault: pause, target: leader, for: 5s}
  - await: {redundancy: full, within: 20s}
  - inject: {fault: {cut: {from: rest}}, target: minority, for: 6s}
  - await: {redundancy: full, within: 20s}
  - inject: {fault: kill, target: leader, for: 5s}
  - await: {redundancy: full, within: 20s}
  - steady: 6s
decision: own-program
runbook: registers-not-linearizable
