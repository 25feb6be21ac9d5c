# yaml-language-server: $schema=drill.schema.json
title: A K3s server is rebooted
believes: A clean reboot transfers the leadership, stops writes for less time than an election, and the server comes back by itself.
teaches: [maintenance, leadership-transfer, redundancy]
store: etcd
workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: reboot, target: leader, for: 5s} # and for as long as its node is away
  - await: {redundancy: full, within: 2m}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # a handover, as long as systemd asks k3s to end before the network goes
  - lost-writes: 0
  - linearizable
  - elections: {at-most: 2}
decision: k3s-servers
runbook:
  pager: |
    One node is NotReady. A kubeconfig that names it gets "connection refused" or times out, while the cluster is healthy. Until the node is back, a
    cluster of three tolerates no further loss.
  first:
    - k3s-nodes
    - do: Has the machine booted, and does K3s start at boot?
      where: member
      run: uptime -s; systemctl is-enabled k3s; systemctl is-active k3s
    - k3s-log
  decide:
    - k3s-one-down
    - see: The machine is up, and K3s is `disabled` or `inactive`.
      is: K3s was not started at boot.
      do: Enable and start it.
    - see: The machine does not boot.
      is: A broken machine.
      do: Use its console. If its disk is lost, see `etcd-member-replace`.
    - k3s-no-quorum
  mitigate:
    - do: Start K3s, also at each boot.
      where: member
      change: "{etcd-start}"
  verify: [k3s-healthy]
  after: |
    Reboot one server at a time. Drain it before (`kubectl drain NODE --ignore-daemonsets --delete-emptydir-data`), uncordon it afterwards, and
    continue only when all etcd members have caught up.
