# yaml-language-server: $schema=drill.schema.json
title: An old PostgreSQL primary resumes after failover
believes: A suspended primary accepts writes again when it resumes after a failover; PostgreSQL itself does not fence it.
teaches: [gray-failure, fencing, split-brain, replication]
store: postgres
workload: {clients: 8, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject:
      fault: pause # until its node wakes it and fences it: between the two it is a primary
      target: primary
      for: 14s
      steps:
        - steady: 3s
        - action: {do: promote, target: standby, within: 10s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted}
  - losses-salvaged
decision: postgres-fencing
runbook: postgres-split-brain
