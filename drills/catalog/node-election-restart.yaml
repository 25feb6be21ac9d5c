# yaml-language-server: $schema=drill.schema.json
title: Your Raft keeps its term and its vote on disk
believes: After all nodes are killed and started again, no term goes back, and no node votes twice.
teaches: [consensus, leader-election, durability, own-program]
store: raft-nodes
workload: {kind: durable-election, within: 10s}
timeline:
  - steady: 2s
  # The terms rise, so that a node that forgets them shows it.
  - inject: {fault: kill, target: leader, for: 11s, until: new-leader}
  - await: {redundancy: full, within: 20s}
  - inject: {fault: kill, target: leader, for: 11s, until: new-leader}
  - await: {redundancy: full, within: 20s}
  # Without a majority, several nodes stand in each term. After a node's restart, the requests of its last rivals arrive late.
  - inject:
      fault: {isolate: {from: peers}}
      target: quorum
      for: 7s
      steps:
        - steady: 5s
        - inject: {fault: kill, target: every, for: 1s}
  - await: {redundancy: full, within: 20s}
  - steady: 2s
decision: own-program
runbook: raft-election-fails
