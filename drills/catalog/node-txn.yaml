# yaml-language-server: $schema=drill.schema.json
title: Your transactions meet a partition
believes: The transactions show no anomaly that their level forbids, although a node is paused and the cluster is split.
teaches: [transactions, isolation, serializability, network-partition, own-program]
store: nodes
workload: {kind: txn-rw-register, consistency: strict-serializable, availability: any, clients: 10, rate: 100/s}
timeline:
  - steady: 4s
  - inject: {fault: pause, target: first, for: 1s} # the requests of all its clients then arrive together
  - inject: {fault: {cut: {from: rest}}, target: minority, for: 7s} # longer than a client waits
  - steady: 6s
decision: own-program
runbook:
  incident: Your transactions break their level
  notice: The results of your own store fit no order of transactions that its level allows.
  pager: A transaction saw half of another, an update is lost, or two nodes disagree about the order of writes.
  first:
    - do: Take the transactions of one cycle. Find in the logs which node ran each, and when the others learned of it.
  decide:
    - see: A read saw a value that was aborted, or that its transaction replaced later (G1a, G1b).
      is: Writes are visible before the commit.
      do: Collect them, and publish them together.
    - see: Two transactions read one version, and both replaced it.
      is: A lost update. No store that commits on both sides of a partition can prevent it.
      do: Commit with a compare-and-set in one place, or promise only read committed.
    - see: Each of two transactions missed the other's write (G2-item).
      is: Write skew, because the commit checks only the written keys.
      do: Check the keys that were read too.
    - see: The cycle needs real time.
      is: A node answered from an old state.
      do: Catch up before each transaction, or promise only serializability.
  mitigate:
    - do: Run all transactions on one node, one at a time.
  verify:
    - do: Repeat the partition under transactions on few keys. The history has no anomaly that the level forbids.
  after: Decide between answering during a partition and any level from snapshot isolation up. No store has both.
