# yaml-language-server: $schema=drill.schema.json
title: A network partition splits the etcd cluster
believes: The majority elects a new leader, the minority with the old leader commits nothing, and it rejoins when the partition ends.
teaches: [network-partition, quorum, split-brain, consensus, cap-and-pacelc]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: {cut: {from: rest}}, target: minority, for: 15s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # one election in the part with the majority
  - stale-local-reads
  - lost-writes: 0
  - linearizable # two leaders that both committed would show here
  - elections: {at-most: 2} # the second one is for a vote that splits
decision: etcd-members
runbook:
  pager: |
    Two groups of servers each report the other as down. In one group everything works after one election. In the other, all writes and
    ordinary reads fail. On K3s, the nodes of the smaller group become NotReady after 40 s to 55 s. Five minutes later their pods start again in
    the larger group, while the old ones still run.
  first:
    - do: Run all steps from a server of each group. Each side sees only itself, and only one can be right.
    - etcd-members
    - etcd-links
  decide:
    - see: One side has a leader and more than half of all voters.
      is: The majority. It is the cluster.
      do: Leave it alone. Send all clients there.
    - see: One side has no leader, and its members answer.
      is: The minority. It can commit nothing.
      do: Repair the network. Never reset this side while the other may be alive.
    - see: Neither side has a leader, and the number of voters is even.
      is: Half of an even number is no majority.
      do: Repair the network. Then run an odd number of voters.
    - etcd-cut-off
    - etcd-no-quorum
  mitigate:
    - do: Take the smaller side out of load balancers and DNS.
    - do: |
        Before you force-delete pods of the cut-off nodes, switch these nodes off or take away their storage. Otherwise a pod of a StatefulSet
        can run twice.
  verify:
    - etcd-healthy
    - etcd-links
  after: |
    Find what the members of the smaller side share: a rack, a switch, a zone. `--force-new-cluster` and `--cluster-reset` on the smaller side
    create a second cluster with other writes, and nothing can merge the two. They are right only if the larger side is lost for good.
