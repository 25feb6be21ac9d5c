# yaml-language-server: $schema=drill.schema.json
title: Your Raft elects a leader
believes: A new leader follows each failure of the old one, never a second in the same term, and none without a majority.
teaches: [consensus, leader-election, quorum, own-program, first-steps]
store: raft-nodes
workload: {kind: election, within: 10s}
timeline:
  - steady: 4s
  - inject: {fault: kill, target: leader, for: 11s, until: new-leader}
  - await: {redundancy: full, within: 20s}
  - inject: {fault: {isolate: {from: peers}}, target: leader, for: 11s, until: new-leader}
  - await: {redundancy: full, within: 20s}
  - inject: {fault: pause, target: leader, for: 11s, until: new-leader}
  - await: {redundancy: full, within: 20s}
  - inject: {fault: {cut: {from: rest}}, target: minority, for: 11s, until: new-leader}
  - await: {redundancy: full, within: 20s}
  # Each of a majority is alone, and the rest is a minority without a leader: nobody may win.
  - inject: {fault: {isolate: {from: peers}}, target: quorum, for: 4s}
  - await: {redundancy: full, within: 20s}
  # On slow links, several nodes stand for election in the same term.
  - inject:
      fault: {delay: {to: peers, latency: 400ms, jitter: 400ms}}
      target: every
      for: 12s
      steps:
        - inject: {fault: pause, target: leader, for: 4s}
        - inject: {fault: pause, target: leader, for: 4s}
        - inject: {fault: pause, target: leader, for: 4s}
  - await: {redundancy: full, within: 20s}
  - steady: 4s
decision: own-program
runbook: raft-election-fails
