# yaml-language-server: $schema=drill.schema.json
title: Your key-value store is killed and started again
believes: Every acknowledged write is still there after all nodes were killed, because each has kept its folder.
teaches: [replication, durability, linearizability, own-program]
store: raft-nodes
workload: {kind: lin-kv, clients: 10, rate: 40/s, keys: 24, outage: 30s} # many keys, so that some are read before they are written again
timeline:
  - steady: 4s
  - inject: {fault: kill, target: leader, for: 5s}
  - await: {redundancy: full, within: 20s}
  - inject: {fault: kill, target: every, for: 1s}
  - await: {redundancy: full, within: 20s}
  - steady: 5s
decision: own-program
runbook: registers-not-linearizable
