# yaml-language-server: $schema=drill.schema.json
title: The K3s server whose etcd leads dies
believes: The API of the other servers pauses for one election of etcd, loses no acknowledged write, and locks hold.
teaches: [control-plane, leader-election, optimistic-locking, consensus]
store: kubernetes
workload: {clients: 9, rate: 45/s, keys: 16, reads: 50%, swaps: 10%, deadline: 1s}
timeline:
  - steady: 4s
  - inject: {fault: kill, target: leader, for: 20s}
  - await: {redundancy: full, within: 2m}
  - steady: 4s
expect:
  - write-gap: {at-most: predicted} # an election of etcd with K3s's timers; the API adds milliseconds
  - lost-writes: 0
  - linearizable # the compare-and-sets among the writes: a resourceVersion is never written over twice
  - elections: {at-most: 2} # the second one is for a vote that splits
decision: k3s-servers
runbook:
  pager: |
    kubectl hangs or fails for 5 s to 10 s, then works again. If its kubeconfig names the dead server, it keeps failing with "connection refused"
    while the cluster is healthy. Pods run on, also on the node of the dead server. After 40 s to 55 s its node is NotReady, and five minutes later its pods
    are replaced.
  first: [k3s-nodes, k3s-servers, k3s-log]
  decide:
    - k3s-one-down
    - see: K3s starts again and again.
      is: Its etcd member cannot start, or etcd is too slow for it.
      do: Read the log. Check the disk first, then the certificates.
    - k3s-no-quorum
    - k3s-lease
  mitigate:
    - do: Point kubeconfigs and load balancers at a server that is up.
    - do: Start K3s, if systemd has not done so after 5 s.
      where: member
      change: "{etcd-start}"
    - do: |
        Only if its etcd database is damaged, remove the server and let it join again. See `etcd-member-replace`.
  verify: [k3s-healthy]
  after: Use an address that all servers share, such as a load balancer or a virtual IP, in every kubeconfig.
