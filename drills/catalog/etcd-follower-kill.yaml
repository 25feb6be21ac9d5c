# yaml-language-server: $schema=drill.schema.json
title: An etcd follower dies
believes: Losing a follower causes no write outage and no election, and loses no acknowledged write.
teaches: [consensus, quorum, fault-tolerance]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: kill, target: follower, for: 15s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # nothing is elected, so none is foretold
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 0}
decision: etcd-members
runbook: etcd-member-down
