# yaml-language-server: $schema=drill.schema.json
title: Two of three K3s servers lose their disks
believes: The cluster can be rebuilt from the surviving etcd member within two minutes, and no acknowledged write that the survivor had is lost.
teaches: [quorum, disaster-recovery, membership, recovery, consensus]
store: etcd
needs: k3s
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
  incident: K3s quorum lost for good
  notice: The API is down, and two of three servers do not come back with their data.
  pager: |
    Two of three servers do not come back with their data: disks are dead, or machines were reinstalled. Nothing can be changed through the API, and soon
    nothing can be read. Waiting changes nothing.
  first:
    - k3s-servers
    - do: Which servers have data, and how new is it?
      where: each
      run: ls -l --time-style=full-iso "$DATA_DIR/server/db/etcd/member/wal"
      shows: Without `.wal` files, the data is gone. Do not start K3s there.
  decide:
    - see: A lost disk can be mounted, or a lost server can be switched on.
      is: A quorum that can come back.
      do: Do that, even if it takes hours. See `etcd-quorum-loss`.
    - see: One server has its data, and the others never will.
      is: A permanent loss of the quorum.
      do: Rebuild the cluster from that server with the steps below.
    - see: No server has its data.
      is: A total loss.
      do: Restore a snapshot. See `k3s-snapshot-restore`.
  mitigate:
    - do: |
        Stop the survivor, also for the next boot. If several servers have data, the one with the highest raft term, and then the highest index,
        survives.
      where: survivor
      change: |
        {k3s-require-data-dir}
        [ -d {etcd-data}/member/wal ] || refuse "no etcd data in $DATA_DIR: this is not the survivor"
        for server in $SERVERS; do
          ! is_serving "$server" || refuse "$server serves: the quorum is not lost. If that is an empty new cluster, stop K3s there"
        done
        {etcd-disable}
    - k3s-stop-others
    - do: |
        Copy the survivor's data, and reset it. The reset runs with the unit's own flags, files and environment, but without a server to join.
        It drops all other members, and with them the writes that only they had. To undo it before the next step, put the copy `db.before-TIME`
        in the place of `db`.
      where: survivor
      change: "{k3s-reset}"
    - k3s-rejoin
  verify:
    - k3s-healthy
    - do: Save a snapshot.
      where: survivor
      change: "{etcd-save}"
  after: |
    Writes that only the lost servers had acknowledged are gone. Tell the owners. Delete `db.before-*` and `db.old-*` below `server` when nobody misses anything.
