# yaml-language-server: $schema=drill.schema.json
title: Readers of a PostgreSQL standby that lags
believes: A standby that streams well can still return stale data; a client that reads there may miss its own write to the primary.
teaches: [replication-lag, read-your-writes, monotonic-reads, replication, eventual-consistency]
store: postgres
workload: {clients: 8, rate: 200/s, keys: 16, reads: 20%, local-reads: 40%, deadline: 1s} # each client has a server of its own to read at
timeline:
  - steady: 5s
  - inject:
      fault: {settings: {apply-delay: 2s}}
      target: standby
      for: 12s
      steps:
        - steady: 8s
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - stale-local-reads
  - broken-guarantees: [read-your-writes, monotonic-reads]
  - staleness: {at-most: 4s} # the delay, and as much again for a busy machine
  - lost-writes: 0
  - linearizable # reads at the primary; those at the standby promise less
decision: postgres-servers
runbook:
  incident: PostgreSQL replication lag
  notice: Users save something and do not see it.
  pager: |
    Users save something and do not see it. They reload and see it, and reload again and it is gone: some reads go to a standby that is behind.
    Every server is up, and replication reports `streaming`.
  first:
    - postgres-standbys
    - do: What has the standby received and not replayed?
      where: standby
      run: |
        {psql} -c "SELECT pg_wal_lsn_diff(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) AS bytes_to_replay, pg_get_wal_replay_pause_state() AS paused"
      shows: Near 0 is healthy. `paused` means that somebody stopped the replay.
    - do: What can hold the replay back?
      where: standby
      run: |
        {psql} -c "SELECT name, setting, unit FROM pg_settings WHERE name IN ('recovery_min_apply_delay', 'max_standby_streaming_delay', 'hot_standby_feedback')"
    - do: Does a long query hold it back?
      where: standby
      run: |
        {psql} -c "SELECT pid, now() - xact_start AS runs, left(query, 60) AS query FROM pg_stat_activity WHERE backend_type = 'client backend' ORDER BY xact_start LIMIT 5"
  decide:
    - see: "`bytes_behind` is large on the primary, and `bytes_to_replay` is near 0."
      is: The network or the standby's disk is slow.
      do: See `postgres-slow-standby`.
    - see: "`bytes_to_replay` is large, and a query has run for long."
      is: The replay waits for the query.
      do: End the query, or run it elsewhere.
    - see: "`bytes_to_replay` is large, and `recovery_min_apply_delay` is not 0."
      is: A delay by intention.
      do: Send no readers to this standby.
    - see: No lag in bytes, and the last commit is old.
      is: Nobody writes. This is no lag.
      do: Nothing.
  mitigate:
    - do: Send reads that must see their own writes to the primary, and take the standby out of the readers' pool.
    - do: End the query that holds the replay back.
      where: standby
      change: |
        is_standby || refuse "this server is no standby"
        {psql} -c "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid = ${QUERY_PID:?} AND backend_type = 'client backend'"
  verify: [postgres-standbys]
  after: |
    Choose the largest lag that readers can bear, and let the pool remove a standby above it. `synchronous_commit = remote_apply` makes each commit
    wait until the standby shows it.
