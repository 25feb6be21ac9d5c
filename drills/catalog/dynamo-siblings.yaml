# yaml-language-server: $schema=drill.schema.json
title: Concurrent writes vanish without a trace
believes: Without a rule for conflicts, one of two concurrent writes is dropped and nobody learns of it. Siblings show both to the next reader.
teaches: [eventual-consistency, replication, mistakes]
store: nodes
workload: {kind: concurrent-writes, clients: 5, rate: 30/s, deadline: 500ms}
timeline:
  - steady: 3s
  - inject: {fault: {cut: {from: rest}}, target: minority, for: 8s}
  - steady: 3s
decision:
  ask: What happens to concurrent writes to one key on {site}?
  trade-off: A store that accepts writes on both sides of a partition must either drop one of them, or leave the conflict to its clients.
  options:
    - use: last-write-wins
      variant: last-write-wins
      guarantee: Each read returns one value, and all replicas end with the same. That is enough for values that are written once.
      drawback: One of two concurrent writes is dropped after it was acknowledged.
    - use: siblings
      variant: siblings
      guarantee: No write is dropped until a client has read it and written over it.
      drawback: Each reader must be able to merge several values, and they pile up if none does.
  alternatives:
    - use: one leader for each key
      guarantee: The writes to a key have one order, so there is no conflict.
      drawback: The side of a partition without that leader cannot write.
runbook: concurrent-write-lost
