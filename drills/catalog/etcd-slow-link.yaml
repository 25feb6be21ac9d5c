# yaml-language-server: $schema=drill.schema.json
title: The etcd leader is 50 ms away from its peers
believes: A delay far below the election timeout costs no election. A write through the leader takes one round trip longer, and one through a follower two.
teaches: [latency, heartbeat, leader-election, consensus, cap-and-pacelc]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: {delay: {to: peers, latency: 50ms, jitter: 5ms}}, target: leader, for: 20s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted}
  - write-latency: {at-most: 200ms} # most clients write through followers: two round trips, and the disks
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 0}
decision: etcd-timers
runbook:
  pager: |
    Every write and every linearizable read takes longer by a fixed time, and twice that through a follower. Nothing fails, no leader
    changes, and processors and disks are idle. In Kubernetes, rollouts and controllers that start are slow.
  first:
    - etcd-members
    - do: How long is a round trip to each peer?
      where: member
      run: "ss -tin 'sport = :2380 or dport = :2380' | grep -oE ' rtt:[0-9.]+' | sort -t : -k 2 -rn | head -n 5"
      shows: "`rtt` is in milliseconds, the longest first. Compare the members: the slow one is slow to all others."
    - do: How long does a write take in all?
      run: etcdctl endpoint health
      shows: "`took` is the time of one request that needs the quorum."
  decide:
    - see: The leader is far from both others. These are close to each other.
      is: The leadership is in the wrong place.
      do: Move it to a member that is close to another one. A write then waits only for the closer one.
    - see: All round trips have grown.
      is: The route has changed, or a link is congested.
      do: Repair the network. etcd needs no change.
    - see: Round trips are short, and writes are slow.
      is: A slow disk.
      do: See `etcd-lossy-link`, which measures it.
    - etcd-unstable
  mitigate:
    - do: Move the leadership.
      change: "{etcd-move-leader}"
  verify: [etcd-healthy]
  after: |
    If the distance stays, set `--heartbeat-interval` to about one round trip and `--election-timeout` to ten, equal on all members. With
    etcd's defaults (100 ms and 1000 ms), round trips of several hundred milliseconds cause elections.
