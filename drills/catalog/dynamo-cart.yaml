# yaml-language-server: $schema=drill.schema.json
title: A shopping cart is changed in a partition
believes: Last-write-wins drops the items that one side added, and brings back those that it removed. An OR-set merges both sides.
teaches: [crdts, eventual-consistency, mistakes]
store: nodes
workload: {kind: shopping-cart, clients: 5, rate: 5/s, deadline: 500ms}
timeline:
  - steady: 3s
  - inject: {fault: {cut: {from: rest}}, target: minority, for: 8s}
  - steady: 3s
decision:
  ask: How does {site} store a collection that several clients change?
  trade-off: One value for the whole collection is simple, and keeps the changes of one writer. A set that merges keeps all, and needs metadata.
  options:
    - use: last-write-wins
      variant: last-write-wins
      guarantee: The collection is always one that some client wrote.
      drawback: It drops the items that the other side added, and brings back those that it removed.
    - use: an OR-set
      variant: or-set
      guarantee: Each added item stays until a client that has seen it removes it.
      drawback: Each item has a tag, and each removal leaves a tombstone. An add wins over a concurrent removal, and no limit on the size can be enforced.
runbook: concurrent-write-lost
