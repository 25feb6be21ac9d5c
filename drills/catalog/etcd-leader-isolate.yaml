# yaml-language-server: $schema=drill.schema.json
title: The etcd leader is cut off from its peers
believes: The majority elects a new leader, the old leader commits nothing, and no acknowledged write is lost.
teaches: [network-partition, leader-election, stale-reads, quorum, consensus, eventual-consistency, cap-and-pacelc]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: {isolate: {from: peers}}, target: leader, for: 15s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # one election among the majority
  - stale-local-reads # the member that is cut off answers serializable reads with what it knew
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 2} # the second one is for a vote that splits
decision: etcd-timers
runbook:
  pager: |
    After a pause of one election, some clients work and others do not. Those that use the isolated member get "etcdserver: request timed
    out", and later "etcdserver: no leader". On K3s, kubectl hangs against that server while the other servers answer.

    For about one election timeout, two members say that they lead, in two terms. Only the one with the higher term can commit.
  first: [etcd-members, etcd-links]
  decide:
    - see: One member knows no leader or has a lower term. The others agree.
      is: That member is cut off from its peers. The majority is the cluster.
      do: Repair the network. Send no clients to that member meanwhile.
    - see: Connections fail in one direction only.
      is: A filter or a route that works one way.
      do: See `etcd-asymmetric-link`.
    - see: The members form two groups that do not hear each other.
      is: A partition between racks, switches or sites.
      do: See `etcd-partition-halves`.
    - etcd-hangs
    - etcd-no-quorum
  mitigate:
    - do: Look for a packet filter that blocks port 2380. Compare it with a healthy server.
      where: member
      run: nft list ruleset | grep -nE '2380|drop|reject' | head -n 20
      shows: Kubernetes writes many rules of its own. Look for rules with 2380 or the address of a peer.
    - do: If the repair takes long, stop the member, so that its clients go to the others. Do not restart the majority, and reset nothing.
      where: member
      change: |
        ! is_serving "$(this_server)" || refuse "this member reaches the quorum"
        {etcd-halt}
    - do: Start it again when the network works.
      where: member
      change: "{etcd-start}"
  verify: [etcd-healthy, etcd-links]
  after: |
    Usual causes: a firewall rule from a package or a person, a security group, a route, a switch port, a changed address.

    Reads that need no quorum (`etcdctl get --consistency=s`, and lists of the Kubernetes API with `resourceVersion=0`) came from the past on
    that member. Check what was decided with them.
