# yaml-language-server: $schema=drill.schema.json
title: A K3s cluster is restored from an etcd snapshot
believes: A restore brings back all data of the snapshot, and discards every write that was acknowledged after it.
teaches: [snapshot, disaster-recovery, quorum, recovery]
store: etcd
workload: {clients: 9, rate: 100/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - action: {do: snapshot, target: spared, within: 30s}
  - steady: 5s # acknowledged, and not in the snapshot
  - inject:
      fault: lose-disk # the data is moved away; until the reset begins it can come back, and after that never
      target: quorum
      for: 3m # at most: it is over once the servers vote again
      steps:
        - steady: 2s
        - action: {do: restore, target: spared, within: 140s} # every server stops, one is restored and reset, the others join it
        - await: {redundancy: full, within: 30s}
  - await: {redundancy: full, within: 60s}
  - steady: 5s
expect:
  - restored-to-snapshot # the writes of the second window are gone, as they must be, and the report names them
  - write-gap: {at-most: 2m}
decision: k3s-rebuild
runbook:
  pager: |
    etcd's data is gone or damaged on every server, or somebody deleted what only a snapshot still has. A restore takes the whole cluster back to that
    moment: nodes, workloads, secrets, leases.
  first:
    - k3s-servers
    - do: Which snapshots exist?
      where: each
      run: ls -l --time-style=full-iso /var/lib/rancher/k3s/server/db/snapshots
    - do: Is the token there? The snapshot needs the token of the cluster that saved it.
      where: member
      run: ls -l /var/lib/rancher/k3s/server/token
  decide:
    - see: One server still has its data.
      is: No case for a snapshot. A reset keeps all that this server had.
      do: See `k3s-quorum-loss-permanent`.
    - see: The quorum works, and a few objects were deleted.
      is: A small loss.
      do: Create them again from Git or a backup. A restore would lose everything since the snapshot.
    - see: No server has its data.
      is: A total loss.
      do: Restore the newest snapshot with the steps below.
  mitigate:
    - do: |
        Write down what was done since the snapshot: deployments, certificates, volumes. Kubernetes will know nothing of them.
    - do: Stop K3s.
      where: each
      change: systemctl stop k3s
    - do: Restore on the server that has the file. Wait for "Managed etcd cluster membership has been reset".
      where: member
      change: k3s server --cluster-reset --cluster-reset-restore-path=SNAPSHOT
    - do: Start it.
      where: member
      change: systemctl start k3s
    - do: On each other server, one at a time, move the old database away, and let the server join.
      where: member
      change: mv /var/lib/rancher/k3s/server/db /var/lib/rancher/k3s/server/db.old && systemctl start k3s
  verify: [k3s-healthy]
  after: |
    Revisions go back too: restart controllers and operators that keep a cache. Delete pods and volumes that Kubernetes no longer knows.
