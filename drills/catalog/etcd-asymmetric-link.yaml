# yaml-language-server: $schema=drill.schema.json
title: An etcd follower stops hearing the leader
believes: A one-way link failure affects one member, and changes neither the leader nor the term.
teaches: [network-partition, pre-vote, leader-election, consensus]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: {cut: {from: one, direction: in}}, target: follower, for: 12s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # nothing is elected, so none is foretold
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 0} # the other follower hears the leader, and refuses its vote
decision: etcd-members
runbook:
  pager: |
    One member reports that it has no leader. The others agree on one and serve. Clients of that member get "etcdserver: no leader" or time
    out. Connections that are open in the working direction make the network look healthy from one side.

    Without pre-vote (the default before etcd 3.5), that member raises the term again and again, and writes come in bursts.
  first: [etcd-members, etcd-links]
  decide:
    - see: "`has_leader` is 0 on one member, and the term does not change."
      is: That member does not hear the leader. Pre-vote keeps the leader safe.
      do: Repair the link. Count the member as down.
    - see: One member has no leader, and the term rises every second or two.
      is: The same without pre-vote. Each message that gets through topples the leader.
      do: Stop that member until the network works. Then turn on `--pre-vote`.
    - see: The member has no leader, and no packet passes in either direction.
      is: An isolated member.
      do: See `etcd-leader-isolate`.
    - etcd-one-down
  mitigate:
    - do: |
        Find the direction. Run `tcpdump -ni any 'tcp port 2380 and host PEER'` on both servers at the same time. Packets that one sends and the
        other does not receive are lost in between.
    - do: Check the filter rules and the reverse-path filter.
      where: each
      run: cat /proc/sys/net/ipv4/conf/all/rp_filter
      shows: "`1` drops packets that arrive on another interface than the answer would use."
  verify: [etcd-healthy, etcd-links]
  after: Alert on `etcd_server_has_leader == 0` for each member, not for the cluster.
