# yaml-language-server: $schema=drill.schema.json
title: The etcd leader's network loses one packet in five
believes: TCP retransmits lost packets, so packet loss costs latency and at most a few elections, and no acknowledged write.
teaches: [packet-loss, heartbeat, leader-election, consensus, delivery-semantics]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: {loss: {to: peers, percent: 20}}, target: leader, for: 20s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: 10s} # a leader that is not heard for one election timeout is replaced
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 20} # each time the leader is not heard for one election timeout
decision: etcd-timers
runbook:
  pager: |
    Writes are slow and uneven: most take milliseconds, some 200 ms or more. etcd logs "apply request took too long" and "leader failed to
    send out heartbeat on time". The leader may change again and again. No member is down, and most health checks pass.
  first:
    - etcd-members
    - do: Which connections send packets again?
      where: member
      run: "ss -tin 'sport = :2380 or dport = :2380' | grep -oE 'retrans:[0-9]+/[0-9]+' | sort | uniq -c"
      shows: "`retrans` counts packets that are being sent again, and all since the start. On a healthy link it is absent."
    - do: Does the network card count errors?
      where: member
      run: cat /proc/net/dev
      shows: Look at `errs` and `drop`. Run it twice. What counts is whether they rise.
    - do: Or is it the disk? Compare the servers.
      where: each
      run: "{etcd-metrics} | grep -E '^etcd_disk_wal_fsync_duration_seconds_(sum|count)'"
      shows: The sum divided by the count is the average time of a write to the disk. Above 0.01 s is too slow for etcd.
  decide:
    - see: Retransmissions rise to all peers of one member.
      is: The link of that member loses packets.
      do: Move the leadership away from it. Then repair cable, port, Wi-Fi or overlay network.
    - see: Retransmissions are rare, and the disk takes 10 ms or more.
      is: A slow disk. It looks the same in etcd's log.
      do: Move the leadership away. Find what else uses that disk.
    - see: Every write takes longer by the same time, and nothing is sent again.
      is: A long way, not a lossy one.
      do: See `etcd-slow-link`.
    - see: Small requests work, and large ones hang.
      is: A wrong MTU.
      do: Compare the MTU of the interfaces and of the overlay network.
  mitigate:
    - do: Move the leadership to a member with a good link.
      change: "{etcd-move-leader}"
  verify: [etcd-healthy]
  after: |
    Longer timers reduce the number of elections while the loss lasts, and make each real failover longer. Watch
    `etcd_network_peer_round_trip_time_seconds` and `etcd_server_leader_changes_seen_total` for an hour.
