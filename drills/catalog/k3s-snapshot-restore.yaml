# yaml-language-server: $schema=drill.schema.json
title: A K3s cluster is restored from an etcd snapshot
believes: A restore brings back all data of the snapshot, and discards every write that was acknowledged after it.
teaches: [snapshot, disaster-recovery, quorum, recovery]
store: etcd
needs: k3s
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
  incident: K3s restore from a snapshot
  notice: etcd's data is gone on every server, or somebody deleted what only a snapshot has.
  pager: |
    etcd's data is gone or damaged on every server, or somebody deleted what only a snapshot still has. A restore takes the whole cluster back to that
    moment: nodes, workloads, secrets, leases.
  first:
    - k3s-servers
    - do: Which snapshots exist?
      where: each
      run: ls -l --time-style=full-iso "$SNAPSHOT_DIR"
      shows: If `data-dir` or `etcd-snapshot-dir` is set, change `SNAPSHOT_DIR`.
    - do: Is the token there? The snapshot needs the token of the cluster that saved it.
      where: member
      run: ls -l "$DATA_DIR/server/token"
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
    - do: Stop K3s on the server that has the snapshot, also for the next boot. It is the survivor.
      where: survivor
      change: |
        {k3s-require-data-dir}
        {k3s-require-snapshot}
        for server in $SERVERS; do
          ! is_serving "$server" || [ "$ACCEPT_DATA_LOSS" = yes ] ||
            refuse "$server serves. To discard all changes since the snapshot, set ACCEPT_DATA_LOSS=yes"
        done
        {etcd-disable}
    - k3s-stop-others
    - do: |
        Copy the survivor's data, and restore the snapshot. This runs with the unit's own flags, files and environment, but without a server to
        join and without S3. Download a snapshot from S3 first. All changes since the snapshot are lost. To undo it before the next step, put
        the copy `db.before-TIME` in the place of `db`.
      where: survivor
      change: "{k3s-restore}"
    - k3s-rejoin
  verify: [k3s-healthy]
  after: |
    Revisions go back too, or jump ahead: restart controllers and operators that keep a cache. Delete pods and volumes that Kubernetes no longer knows.

    When nobody misses anything, delete the former databases below `server`: `db.before-*`, `db.old-*`, and K3s's own `db/etcd-old-*`.
