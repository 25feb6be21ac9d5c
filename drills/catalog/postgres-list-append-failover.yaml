# yaml-language-server: $schema=drill.schema.json
title: Serializable transactions across a failover
believes: SERIALIZABLE holds across a failover only if each commit waits for the standby. Otherwise transactions vanish after others have read them.
teaches: [serializability, failover, synchronous-replication, durability, transactions]
store: postgres
workload: {kind: list-append-failover, clients: 4, rate: 20/s, deadline: 1s}
timeline:
  - inject:
      fault: {settings: {synchronous-standbys: "*", synchronous-commit: "on"}} # each transaction then chooses whether it waits
      target: primary
      for: 24s
      steps:
        - steady: 5s
        - inject:
            fault: {isolate: {from: peers}}
            target: primary
            for: 18s
            steps:
              - steady: 2s # asynchronous commits go on, and never reach the standby
              - action: {do: promote, target: standby, within: 10s}
              - steady: 6s
  - await: {redundancy: full, within: 30s}
decision:
  ask: Must the transactions on {site} stay serializable across a failover?
  trade-off: An isolation level orders the transactions of one server. Only a commit that waits for the standby has a place in the next one's order.
  options:
    - use: asynchronous replication
      variant: asynchronous
      guarantee: Commits go on while the standby cannot be reached.
      drawback: A failover drops the last commits, and their readers have seen a history that no longer exists.
    - use: synchronous replication
      variant: synchronous
      guarantee: The promoted standby has every transaction that was acknowledged.
      drawback: Commits hang while the standby cannot be reached, and their clients do not learn the outcome.
runbook: postgres-split-brain
