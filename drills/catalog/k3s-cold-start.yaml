# yaml-language-server: $schema=drill.schema.json
title: All servers lose their power
believes: When the power returns, etcd, the API, the nodes and every application come back without help, and no acknowledged write is lost.
teaches: [applications, durability, fate-sharing]
store: etcd
needs: k3s
workload: {clients: 3, rate: 30/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 10s
  - inject: {fault: power-cut, target: every, for: 10s} # you switch them off and on
  - await: {redundancy: full, within: 10m} # and until every probe answers
  - steady: 5s
expect:
  - lost-writes: 0
decision:
  ask: How does {site} get through a power cut?
  trade-off: A UPS hides short cuts. After a long one, the cluster must still start from nothing.
  options:
    - use: an unattended cold start
      guarantee: etcd keeps each acknowledged write, if the disks honour a flush.
      drawback: Everything is down until the last dependency has started, and a crashing pod waits up to five minutes between attempts.
  alternatives:
    - use: a UPS with an orderly shutdown
      guarantee: Short cuts cost nothing, and databases stop cleanly before a long one.
      drawback: The switch and the storage need it too, and its battery ages.
runbook:
  incident: The cluster does not come back after a power cut
  notice: The power is back, and the API or the applications are not.
  pager: Nothing answered, and monitoring inside the cluster was silent too. The power is back, and some or all applications are not.
  first:
    - k3s-servers
    - k3s-log
    - k3s-nodes
    - do: Which pods are not ready?
      run: kubectl get pods -A -o wide | awk '{ split($3, ready, "/") } ready[1] != ready[2] && $4 != "Completed"'
  decide:
    - see: A server does not answer ssh.
      is: Its firmware leaves it off, or it waits for a passphrase, a disk check or an address.
      do: Go to its console. etcd needs a majority of the servers.
    - see: The log says that a certificate is not yet valid.
      is: A machine without a clock battery has the wrong time.
      do: Set the time. Its time server must not need a DNS server inside the cluster.
    - see: Pods are in `ImagePullBackOff`.
      is: The registry, or the DNS server that the nodes use, runs in this cluster.
      do: Give the nodes a DNS server outside the cluster.
    - k3s-no-quorum
  mitigate:
    - do: Switch on the network and the storage first, then all servers. Do not reset etcd while servers are only slow.
    - do: Start K3s, now and at every boot.
      where: each
      change: "{etcd-start}"
  verify: [k3s-healthy]
  after: Set the firmware of each machine to switch on when the power returns.
