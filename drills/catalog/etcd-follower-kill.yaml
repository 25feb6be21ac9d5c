# yaml-language-server: $schema=drill.schema.json
title: An etcd follower dies
believes: Losing a follower causes no write outage and no election, and loses no acknowledged write.
teaches: [consensus, quorum, fault-tolerance]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: kill, target: follower, for: 15s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # nothing is elected, so none is foretold
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 0}
decision: etcd-members
runbook:
  pager: |
    Hardly anything, and that is the danger. Clients of the dead member lose their connections and continue at another one. Clients that
    know no other endpoint fail for as long as it is down. On K3s, the API server of that node is gone too.

    The alert that etcd has too few members fires after some minutes. With three members, no redundancy is left.
  first: [etcd-members, etcd-node]
  decide:
    - see: The node answers, and the process is gone.
      is: The process died or was stopped.
      do: Read its log, then start it.
    - see: The node does not answer either.
      is: The machine or its network is down.
      do: Get it back with its disk. There is time, but no second chance.
    - see: The member ends right after each start, with an error about its data.
      is: Its data is damaged or gone.
      do: Replace the member while the majority works. See `etcd-member-replace`.
    - etcd-cut-off
    - etcd-no-quorum
  mitigate:
    - do: Start the member. It fetches what it missed from the leader.
      where: member
      change: "{etcd-start}"
  verify: [etcd-healthy]
  after: |
    On K3s, do not trust the node condition `EtcdIsVoter` for this: the leader's K3s refreshes it only every few minutes. Look at the age of
    its `lastHeartbeatTime`.
