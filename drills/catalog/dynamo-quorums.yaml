# yaml-language-server: $schema=drill.schema.json
title: Read and write quorums do not overlap
believes: With R + W at most N, a read can miss an acknowledged write. With more it cannot, and the minority stops answering.
teaches: [quorum, replication, partitioning, cap-and-pacelc, mistakes]
store: nodes
workload: {kind: quorum-reads, rate: 40/s, deadline: 200ms}
timeline:
  - steady: 3s
  - inject: {fault: {cut: {from: rest}}, target: minority, for: 8s}
  - steady: 3s
decision:
  ask: How many of three replicas do reads and writes wait for on {site}?
  trade-off: Reads find an acknowledged write only if both sets of replicas overlap. Then the smaller side of a partition cannot answer.
  options:
    - use: R = 1, W = 1
      variant: r1-w1
      guarantee: Any one replica of a key can answer.
      drawback: A read can miss an acknowledged write, and that write is lost if its only replica is.
    - use: R = 2, W = 2
      variant: r2-w2
      guarantee: Each read asks a replica that has the last acknowledged write. That alone is not linearizability.
      drawback: Each request waits for a second replica, and fails without one.
runbook:
  incident: Reads miss acknowledged writes in a leaderless store
  notice: Users save something and see the old value. Some time later it is right.
  pager: Usually nothing. A client reads an older value than it has just written, or two reads in a row disagree. A replica is slow or cut off.
  first:
    - do: Look up N, the number of replicas of the key, and the R and W with which both requests were sent. Clients can often set their own.
    - do: Read the key from each replica separately, and note which nodes cannot reach each other.
  decide:
    - see: R + W is at most N.
      is: The read can ask only replicas that the write has not reached.
      do: Raise R or W, as below.
    - see: R + W is more than N, and other nodes stand in for replicas that do not answer.
      is: With such a sloppy quorum, both sets need not overlap.
      do: Let only the key's own replicas count.
    - see: No replica has the write.
      is: Another write replaced it.
      do: More replicas do not help. See `concurrent-write-lost`.
  mitigate:
    - do: For data that must be current, let reads and writes wait for a majority of the replicas. Clients on the smaller side of a partition then get errors.
    - do: Earlier writes may still be on one replica. Run the store's repair, or read each key once from all replicas.
  verify:
    - do: Stop one replica. Write a test key through one node, and read it at once through another, many times. Every read returns the last value.
  after: Put R and W into one place for all clients. A single client with a lower W takes the guarantee from all readers.
