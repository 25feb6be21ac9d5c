# yaml-language-server: $schema=drill.schema.json
title: A clock that is ahead overrules later writes
believes: If wall clocks order the writes, a node whose clock is ahead erases later ones. Version vectors and hybrid clocks keep them.
teaches: [distributed-time, eventual-consistency, mistakes]
store: nodes
workload: {kind: skewed-clocks, rate: 10/s}
timeline:
  - steady: 3s
  - provoke: 6s # the first node adds 2 s to its wall clock
  - steady: 3s
decision:
  ask: What orders the writes to one key on {site}?
  trade-off: A wall clock needs no read before a write, and is only as right as the worst clock. The others carry what the writer has seen.
  options:
    - use: wall clocks
      variant: wall-clock
      guarantee: All replicas choose the same value, and a write needs no read.
      drawback: A node whose clock is ahead erases later writes for as long as its offset, and no client sees an error.
    - use: version vectors
      variant: version-vector
      guarantee: A write replaces exactly the versions that its client has read. No clock is involved.
      drawback: Each value carries a vector, and clients must merge concurrent versions.
    - use: hybrid clocks
      variant: hybrid-clock
      guarantee: A write is later than each one that its client has read, and its stamp stays near the wall clock.
      drawback: Of two concurrent writes, one is still dropped.
runbook: concurrent-write-lost
