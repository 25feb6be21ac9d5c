# yaml-language-server: $schema=drill.schema.json
title: The synchronous standby is 50 ms away
believes: With synchronous replication a write takes one round trip to the standby longer, and a delay of 50 ms stops and loses no write.
teaches: [synchronous-replication, latency, durability, replication, cap-and-pacelc]
store: postgres
workload: {clients: 8, rate: 100/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject:
      fault: {settings: {synchronous-standbys: "*"}}
      target: primary
      for: 25s
      steps:
        - steady: 5s # the standby is near
        - inject: {fault: {delay: {to: peers, latency: 50ms}}, target: standby, for: 14s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted}
  - write-latency: {at-most: 100ms} # less than two round trips
  - lost-writes: 0
  - linearizable
decision: postgres-standby
runbook:
  incident: PostgreSQL commits are slow
  notice: Every commit takes longer by the same time, and reads do not.
  pager: |
    Every commit takes longer by the same time, and reads do not. Disks and processors of the primary are idle. Applications that commit often
    are slow out of proportion, and sessions wait for each other's locks.
  first:
    - postgres-waiting
    - do: Where is the time lost?
      where: primary
      run: '{psql} -c "SELECT application_name, sync_state, write_lag, flush_lag, replay_lag FROM pg_stat_replication"'
      shows: |
        `write_lag` is the network. `flush_lag` minus `write_lag` is the standby's disk. `replay_lag` minus `flush_lag` is its replay. Empty
        means that nothing was written lately.
  decide:
    - see: "`write_lag` has grown."
      is: The way to the standby is longer or congested.
      do: Wait for a nearer standby, or repair the network.
    - see: "`write_lag` is small, and `flush_lag` is large."
      is: The standby's disk is slow.
      do: Find what else uses that disk.
    - see: The same sessions wait for seconds.
      is: The standby is gone, not slow.
      do: See `postgres-sync-standby-lost`.
  mitigate:
    - do: If there is a second standby, let commits wait for whichever answers first.
      where: primary
      change: |
        [ "$(run_sql "SELECT count(*) > 1 FROM pg_stat_replication WHERE state = 'streaming'")" = t ] || refuse "no second standby streams"
        {psql} -c "ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (*)'" -c "SELECT pg_reload_conf()"
    - do: |
        Without one, let unimportant transactions not wait: `SET LOCAL synchronous_commit = local`. They can be lost with the primary. Several
        writes in one transaction wait only once.
  verify: [postgres-waiting, postgres-standbys]
  after: "`remote_write` saves the time of the standby's disk, not the distance. `remote_apply` adds the replay."
