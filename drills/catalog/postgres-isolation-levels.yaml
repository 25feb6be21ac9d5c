# yaml-language-server: $schema=drill.schema.json
title: Transactions race at each isolation level
believes: READ COMMITTED loses updates, and REPEATABLE READ still allows write skew. SERIALIZABLE and FOR UPDATE prevent both.
teaches: [isolation, serializability, lost-update, write-skew, transactions, mistakes]
store: postgres
workload: {kind: isolation-levels, clients: 4, rate: 40/s, deadline: 1s}
timeline:
  - steady: 3s # each client has rows of its own
  - provoke: 12s
  - steady: 1s
decision:
  ask: How does {site} isolate transactions that read and then write?
  trade-off: >-
    A transaction that writes on the basis of what it has read is safe only if nobody changes that meanwhile. The server can ignore the
    conflict, abort one side, or make one side wait.
  options:
    - use: READ COMMITTED
      variant: read-committed
      guarantee: Each statement sees only committed data, and a conflict aborts nothing. It is PostgreSQL's default.
      drawback: A read followed by a write can lose another transaction's update, or break a rule over several rows, without an error.
    - use: REPEATABLE READ
      variant: repeatable-read
      guarantee: The whole transaction sees one snapshot. Of two that write the same row, one is aborted.
      drawback: Two transactions that write different rows can still break a rule together. Clients must retry after SQLSTATE 40001.
    - use: SERIALIZABLE
      variant: serializable
      guarantee: Transactions at this level have the effect of some serial order, so each rule that one keeps alone holds for all.
      drawback: Clients must retry after SQLSTATE 40001, also without a real conflict. It protects only against transactions of the same level.
    - use: SELECT FOR UPDATE
      variant: for-update
      guarantee: Nobody changes the rows that were read until the transaction ends. Others wait, and are not aborted.
      drawback: Each such read must remember the lock, in one order. A row that does not exist yet cannot be locked.
runbook: postgres-isolation-levels
