# yaml-language-server: $schema=drill.schema.json
title: Two of three K3s servers lose their disks
believes: The cluster can be rebuilt from the surviving etcd member within two minutes, and no acknowledged write that the survivor had is lost.
teaches: [quorum, disaster-recovery, membership, recovery, consensus]
store: etcd
workload: {clients: 9, rate: 100/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject:
      fault: lose-disk # the data is moved away; until the reset begins it can come back, and after that never
      target: quorum
      for: 3m # at most: it is over once the servers vote again
      steps:
        - steady: 3s # nothing is acknowledged any more
        - action: {do: recover, target: spared, within: 140s} # every server stops, one is copied and reset, the others join it
        - await: {redundancy: full, within: 30s}
  - await: {redundancy: full, within: 60s}
  - steady: 5s
expect:
  - write-gap: {at-most: 2m} # until the survivor serves by itself: seconds to stop the others, to copy its data, to reset and to start
  - lost-writes: 0 # the reset keeps what the survivor had; what only the lost ones had acknowledged would be missing here
  - linearizable
  - elections: {at-most: 3} # the survivor elects itself after the reset, and the first server that joins may take over
decision: k3s-rebuild
runbook:
  pager: |
    Two of three servers do not come back with their data: disks are dead, or machines were reinstalled. Nothing can be changed through the API, and soon
    nothing can be read. Waiting changes nothing.
  first:
    - k3s-servers
    - do: Which servers have data, and how new is it?
      where: each
      run: ls -l --time-style=full-iso /var/lib/rancher/k3s/server/db/etcd/member/wal
      shows: Without `.wal` files, the data is gone. Do not start K3s there.
  decide:
    - see: A lost disk can be mounted, or a lost server can be switched on.
      is: A quorum that can come back.
      do: Do that, even if it takes hours. See `k3s-quorum-loss`.
    - see: One server has its data, and the others never will.
      is: A permanent loss of the quorum.
      do: Rebuild the cluster from that server with the steps below.
    - see: No server has its data.
      is: A total loss.
      do: Restore a snapshot. See `k3s-snapshot-restore`.
  mitigate:
    - do: Stop K3s. A second member that runs would be a second cluster.
      where: each
      change: systemctl stop k3s
    - do: Copy the data of the survivor. If several servers have data, the one with the highest raft term, and then the highest index, survives.
      where: member
      change: cp -a /var/lib/rancher/k3s/server/db /var/lib/rancher/k3s/server/db.before
    - do: |
        Reset the survivor, without `server:` in its configuration. Wait for "Managed etcd cluster membership has been reset".
      where: member
      change: k3s server --cluster-reset
    - do: Start the survivor. Writes work again, with one voter that tolerates nothing.
      where: member
      change: systemctl start k3s
    - do: |
        On each other server, one at a time, and never on the survivor: move the old database away, and let the server join. The old data must never run again.
      where: member
      change: mv /var/lib/rancher/k3s/server/db /var/lib/rancher/k3s/server/db.old && systemctl start k3s
  verify:
    - k3s-healthy
    - do: Save a snapshot.
      change: k3s etcd-snapshot save
  after: |
    Writes that only the lost servers had acknowledged are gone. Tell the owners. Delete `db.before` and `db.old` when nobody misses anything.
