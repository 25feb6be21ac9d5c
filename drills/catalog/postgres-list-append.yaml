# yaml-language-server: $schema=drill.schema.json
title: Jepsen's list-append at each isolation level
believes: READ COMMITTED allows lost updates, read skew and write skew. REPEATABLE READ allows only write skew. SERIALIZABLE allows no cycle.
teaches: [isolation, serializability, lost-update, write-skew, transactions]
store: postgres
workload: {kind: list-append, clients: 5, rate: 10/s, deadline: 1s}
timeline:
  - steady: 3s
  - provoke: 30s
  - steady: 2s
decision:
  ask: Which anomalies may the transactions on {site} see?
  trade-off: Each stronger level rules out further cycles among transactions, and does so by aborting one of them.
  options:
    - use: READ COMMITTED
      variant: read-committed
      guarantee: No transaction sees or overwrites uncommitted data (no G0 or G1).
      drawback: Each statement has its own snapshot, so a transaction can see one write of another and miss the next.
    - use: REPEATABLE READ
      variant: repeatable-read
      guarantee: Snapshot isolation. A transaction sees all of another or nothing, and no update is lost.
      drawback: Two transactions can miss each other's writes (G2-item). Clients must retry after SQLSTATE 40001.
    - use: SERIALIZABLE
      variant: serializable
      guarantee: The committed transactions form no cycle.
      drawback: It aborts the most transactions, some of them without a cycle.
runbook: postgres-isolation-levels
