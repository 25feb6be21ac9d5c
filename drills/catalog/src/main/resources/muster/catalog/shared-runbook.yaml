# Steps and decisions that several runbooks share. The names are part of the drill format: stored runs refer to them.
# Names in braces differ between the kinds of site.
steps:
  etcd-members:
    - do: Query each member separately. Who leads, and in which term?
      run: etcdctl endpoint status -w table
      shows: |
        A healthy cluster has one leader, one RAFT TERM, and nearly equal RAFT INDEX. A member that does not answer is missing from the
        table; only standard error names it. A term that keeps rising is a leader that keeps falling.
    - do: Does a majority serve?
      run: etcdctl endpoint health
      shows: |
        "successfully committed proposal" needs a quorum. If no member says it, there is none: see `etcd-quorum-loss`.
  etcd-alarms:
    - do: Read the alarms before you restart anything. K3s disarms the `NOSPACE` alarm of its own member when it starts.
      run: etcdctl alarm list
      shows: |
        No output means no alarm. `NOSPACE` stops all writes; `CORRUPT` means that members have different data. "context deadline exceeded"
        is no answer: the quorum is lost, or too slow.
  etcd-node:
    - do: Does the process run, and since when?
      where: member
      run: "{etcd-state}"
      shows: |
        A short running time, or an `NRestarts` that grows, is a process that keeps dying. `auto-restart`: it has ended, and systemd waits
        before it starts it again.
    - do: Read what the member wrote last.
      where: member
      run: "{etcd-log}"
      shows: |
        `no space left on device`: see `etcd-disk-full`. `leader failed to send out heartbeat on time`: a slow disk or too little CPU.
        `lost leader`: this member is a victim, not the cause. `status=9/KILL`: it was killed from outside, or by the kernel for lack of
        memory.
  etcd-links:
    - do: Does the member have connections to its peers?
      where: member
      run: "ss -tn 'sport = :2380 or dport = :2380'"
      shows: |
        Each peer's address appears in several `ESTAB` lines with a `Send-Q` near 0. A peer that is missing, or a `Send-Q` that grows, is a
        broken link.
    - do: What does each member itself report?
      where: each
      run: "{etcd-metrics} | grep -E '^etcd_server_(has_leader|is_leader|leader_changes_seen_total) '"
      shows: "`has_leader 0` on one server only: that server is cut off. `leader_changes_seen_total` must not rise."
  etcd-healthy:
    - do: Every server serves. This waits up to three minutes for each.
      run: "{etcd-serving}"
    - do: Every voter answers, names the same leader in the same term, and the indexes are close together.
      run: etcdctl endpoint status -w table
      shows: The table has one line for each member. `ERRORS` is empty.
    - do: Each member reaches the quorum.
      run: etcdctl endpoint health
      shows: Every line ends with "successfully committed proposal".
  etcd-write:
    - do: One write goes through.
      change: "{write-probe}"
  etcd-snapshot:
    - do: Save a snapshot while the cluster is healthy.
      change: "{etcd-save}"
  k3s-servers:
    - do: Count the servers by ssh, not by kubectl.
      where: each
      run: systemctl show k3s -p ActiveState -p SubState -p NRestarts -p ExecMainStartTimestamp
      shows: |
        `active` and `running` is a server that is up. `activating`, or an `NRestarts` that grows, is one that waits for its etcd or keeps
        dying.
    - do: Does etcd have a leader there? This works without etcdctl, and without a quorum.
      where: each
      run: curl -s http://127.0.0.1:2381/metrics | grep -E '^etcd_server_(has_leader|is_leader) '
      shows: "`has_leader 1` on a majority of the servers: etcd works. `0` everywhere: the quorum is lost."
  k3s-log:
    - do: Why did K3s end, or why does it not start?
      where: member
      run: journalctl -u k3s --since -10min --no-pager | tail -n 50
      shows: |
        `status=9/KILL`: killed from outside, or by the kernel for lack of memory. `leaderelection lost`: etcd was too slow, and K3s ended
        itself. `no space left on device`: see `etcd-disk-full`.
  k3s-nodes:
    - do: Ask each server for the nodes.
      run: |
        for server in $SERVERS; do
          echo "$server:"; kubectl --server "https://$server:$API_PORT" --request-timeout 5s get nodes -o wide
        done
      shows: |
        `connection refused` from one address only: that server is down, and the cluster is well. `NotReady` comes 40 s to 55 s after a node
        is lost.
  k3s-leases:
    - do: Who schedules, and who runs the controllers?
      run: kubectl get lease -n kube-system kube-scheduler kube-controller-manager -o custom-columns=NAME:.metadata.name,HOLDER:.spec.holderIdentity,RENEWED:.spec.renewTime,CHANGES:.spec.leaseTransitions
      shows: A holder renews every 2 s. A renewal that is older belongs to a holder that is gone or slow.
  k3s-healthy:
    - do: Every server serves, and all belong to one cluster. This waits up to three minutes for each.
      run: "{etcd-serving}"
    - do: All nodes are Ready.
      run: kubectl wait --for=condition=Ready nodes --all --timeout=180s
    - do: Every etcd member votes, and all of them have one leader.
      run: etcdctl endpoint status -w table
      shows: The table has one line for each server. All have the same `RAFT TERM`, and `IS LEARNER` is false.
    - do: One write goes through.
      change: "{write-probe}"
  postgres-roles:
    - do: Ask each server by itself, not a proxy. Which one is the primary?
      where: each
      run: '{psql} -c "SELECT pg_is_in_recovery() AS standby, system_identifier FROM pg_control_system()"'
      shows: |
        Exactly one server may answer `f`. Two with the same `system_identifier` are a split brain: see `postgres-split-brain`.
  postgres-standbys:
    - do: Which standbys stream from the primary, and how far are they behind?
      where: primary
      run: |
        {psql} -c "SELECT application_name, state, sync_state, pg_wal_lsn_diff(pg_current_wal_lsn(), replay_lsn) AS bytes_behind FROM pg_stat_replication"
      shows: Each standby has a line with `streaming`, and `bytes_behind` is near 0. A standby without a line is not connected.
  postgres-received:
    - do: How far did the standby get?
      where: standby
      run: |
        {psql} -c "SELECT pg_last_wal_receive_lsn() AS received, pg_last_wal_replay_lsn() AS replayed, pg_last_xact_replay_timestamp() AS last_commit"
      shows: |
        The standby with the highest `received` loses least. `last_commit` is old if nobody writes: that alone is no lag.
  postgres-receiver:
    - do: Does the standby hear its primary?
      where: standby
      run: '{psql} -c "SELECT status, received_tli AS timeline, flushed_lsn, latest_end_time FROM pg_stat_wal_receiver"'
      shows: No row means no connection to a primary.
  postgres-server:
    - do: Does the server run?
      where: primary
      run: "{postgres-state}"
    - do: Read what the server wrote last.
      where: primary
      run: "{postgres-log}"
      shows: |
        `PANIC` with `No space left on device`: see `postgres-disk-full`. `database system is ready to accept connections` is a server that
        is up again. A server that was killed writes nothing about that.
  postgres-backup-files:
    - do: How new are the base backup and the archive?
      where: primary
      run: "{postgres-list-backup}"
      shows: A restore ends with the newest segment. An old one means that archiving had stopped.
  postgres-stop-for-restore:
    - do: Stop the primary, also for the next boot. If it still runs, it archives its last segment.
      where: primary
      change: "{postgres-give-up-primary}"
    - do: Stop the standby. It cannot follow a primary that has gone back in time.
      where: standby
      change: "{postgres-give-up}"
  postgres-end-restore:
    - do: Let the server accept writes. It begins a new timeline.
      where: primary
      change: "{postgres-open-restored}"
    - do: Let the standby replicate from it.
      where: primary
      change: "{postgres-admit}"
    - do: Keep what is left of the standby's data, and copy the primary's in its place.
      where: standby
      change: "{postgres-basebackup}"
    - do: Start the standby.
      where: standby
      change: "{postgres-start-standby}"
  postgres-slots:
    - do: Which replication slots keep WAL on the primary?
      where: primary
      run: |
        {psql} -c "SELECT slot_name, active, wal_status, pg_size_pretty(pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn)) AS keeps FROM pg_replication_slots"
      shows: A slot that is not `active` keeps WAL until the disk is full. `lost` means that its standby must be copied again.
  postgres-waiting:
    - do: Do commits wait for a standby?
      where: primary
      run: |
        {psql} -c "SELECT count(*) AS waiting, max(now() - state_change) AS longest FROM pg_stat_activity WHERE wait_event = 'SyncRep'"
      shows: |
        More than 0 for seconds: the synchronous standby is missing or slow. The waiting commits are on the primary's disk already.
    - do: For which standbys do they wait?
      where: primary
      run: '{psql} -c "SHOW synchronous_standby_names"'
      shows: Empty means that no commit waits for a standby.
  postgres-healthy:
    - do: One server is the primary.
      where: primary
      run: '{psql} -c "SELECT pg_is_in_recovery() AS standby, substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8) AS timeline"'
      shows: "`standby` is `f`. The timeline is hexadecimal. It is right at once; `pg_control_checkpoint()` names the old one until the next checkpoint."
    - do: Each standby streams, and catches up.
      where: primary
      run: |
        {psql} -c "SELECT application_name, state, sync_state, pg_wal_lsn_diff(pg_current_wal_lsn(), replay_lsn) AS bytes_behind FROM pg_stat_replication"
      shows: Each standby has a line with `streaming`, and `bytes_behind` falls to near 0.
    - do: The other server is a standby, and follows on the primary's timeline.
      where: standby
      run: |
        is_standby || refuse "this server is no standby"
        wait_until 60 is_streaming || refuse "it does not stream"
        {psql} -c "SELECT status, received_tli AS timeline FROM pg_stat_wal_receiver"
  postgres-write:
    - do: One write goes through. It writes a message to the WAL and touches no table.
      where: primary
      change: "{postgres-probe}"
  postgres-keep-copy:
    - do: Keep a copy of the stopped server's data. What it had acknowledged and never sent is there and nowhere else.
      where: old-primary
      change: "{postgres-copy}"
  postgres-rejoin:
    - do: |
        Let the stopped server replicate from the primary. This creates a role with `REPL_PASSWORD`, its line in `pg_hba.conf`, and the slot. A
        primary that listens only on `localhost`, as Debian's does at first, is restarted. Do this only when the stopped server's machine is
        there: a slot without a standby fills the disk.
      where: new-primary
      change: "{postgres-admit}"
    - do: |
        Rewind the stopped server. `pg_rewind` needs `wal_log_hints` or data checksums, and all WAL since the last common checkpoint
        (`wal_keep_size`). Without them, as with Debian's defaults, the block copies all data with `pg_basebackup`.
      where: old-primary
      change: "{postgres-rewind}"
    - do: Start it as a standby.
      where: old-primary
      change: "{postgres-follow}"
      shows: A further standby may still follow the wrong server. Copy it again, with a `SLOT` of its own. See `postgres-replica-rebuild`.
  k3s-rejoin:
    - do: Start the survivor. Writes work again, with one voter that tolerates nothing.
      where: survivor
      change: "{k3s-start-survivor}"
    - do: |
        Let the other servers join, one at a time. Each moves its data and its local snapshots to `server/db.old-TIME`; what only that data has
        is then missing from the cluster. To go back to it, stop K3s on all servers, move `db` from there back to `server`, and follow this page
        with that server as the survivor. Never start it beside the rebuilt cluster. On a reinstalled machine, install K3s with
        `INSTALL_K3S_SKIP_START=true` first, and set `JOIN_TOKEN`.
      where: others
      change: "{k3s-join}"
  k3s-stop-others:
    - do: Stop K3s on the other servers, also for the next boot. One that runs would be a second cluster.
      where: others
      change: |
        ! port_open "$SURVIVOR" 2380 || refuse "$SURVIVOR runs: this step follows the first one, before the reset"
        if is_serving 127.0.0.1 && [ "$ACCEPT_DATA_LOSS" != yes ]; then
          refuse "this server serves. To discard what it has, set ACCEPT_DATA_LOSS=yes"
        fi
        {etcd-disable}
decisions:
  etcd-one-down:
    - see: One member does not answer. The others name one leader in one term.
      is: One member is down. The cluster serves, and tolerates one loss less.
      do: Do not touch the others. Find out why it died, and start it with its data. Put off all other work on the servers.
  etcd-no-quorum:
    - see: No member names a leader, and fewer than a majority answer.
      is: The quorum is lost.
      do: Change nothing yet. Go to `etcd-quorum-loss`.
  etcd-hangs:
    - see: One member accepts connections and answers nothing.
      is: Its process or its machine hangs.
      do: Stop it, so that clients go elsewhere. See `etcd-leader-pause`.
  etcd-cut-off:
    - see: Every process runs. One member knows no leader, or is in another term.
      is: The network between the members is broken.
      do: Repair the network, not etcd. See `etcd-network-partition`.
  etcd-unstable:
    - see: All members answer, and the term rises every few seconds or minutes.
      is: The leader is not heard in time, because of a slow disk, little CPU, or lost packets.
      do: Compare disks and links of the members. See `etcd-slow-writes`.
  etcd-no-space:
    - see: All members answer, one leads, and writes fail with "database space exceeded".
      is: etcd's quota is full. The disk is not.
      do: Compact and defragment. See `etcd-quota-full`.
  k3s-one-down:
    - see: One server refuses connections, the others answer.
      is: One server is down. The cluster serves, and tolerates one loss less.
      do: Use another server's address. Let systemd start K3s; reset nothing.
  k3s-no-quorum:
    - see: No server accepts a change, and `has_leader` is 0 on all that run.
      is: etcd has lost its quorum.
      do: Bring servers back with their data. See `etcd-quorum-loss`.
  k3s-lease:
    - see: The API answers within milliseconds, and new pods stay Pending or Deployments do not change.
      is: The lease of the scheduler or of the controller manager has no live holder.
      do: Wait 24 s. See `k3s-lease-failover`.
  postgres-primary-dead:
    - see: The primary refuses connections, and no standby receives from it.
      is: The primary is down. PostgreSQL promotes nobody by itself.
      do: Start it, if that is quick. Otherwise promote a standby. See `postgres-failover`.
  postgres-primary-hidden:
    - see: You cannot reach the primary, but its standby still streams from it.
      is: The primary lives. Only your way to it is broken.
      do: Promote nobody. Repair the network or the proxy.
  postgres-two-primaries:
    - see: Two servers answer `f` to `pg_is_in_recovery()`, with one system identifier.
      is: A split brain.
      do: Keep clients away from one of them at once. See `postgres-split-brain`.
  postgres-commits-wait:
    - see: Writes hang without an error, reads work, and sessions wait in `SyncRep`.
      is: The synchronous standby is missing.
      do: Bring the standby back. Do not cancel the sessions. See `postgres-sync-standby-lost`.
  postgres-no-space:
    - see: The log says "No space left on device".
      is: The disk is full.
      do: Make space outside the data directory. Never delete anything below `pg_wal`. See `postgres-disk-full`.
  postgres-old-reads:
    - see: Writes succeed, and some reads do not show them.
      is: Readers use a standby that is behind.
      do: Send these reads to the primary. See `postgres-cascading-lag`.
