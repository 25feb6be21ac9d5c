# yaml-language-server: $schema=drill.schema.json
title: The synchronous standby is lost, and commits wait
believes: With synchronous replication a lost standby stops the commits; a cancelled wait commits on the primary alone, with a warning.
teaches: [synchronous-replication, durability, availability, replication, cap-and-pacelc, delivery-semantics, idempotency]
store: postgres
workload: {clients: 8, rate: 100/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 3s
  - inject:
      fault: {settings: {synchronous-standbys: "*"}}
      target: primary
      for: 24s
      steps:
        - steady: 3s
        - inject:
            fault: kill
            target: standby
            for: 14s
            steps:
              - steady: 4s # commits hang: they are written, and nobody sees them
              - action: {do: cancel-waiting, target: primary, within: 5s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted}
  - lost-writes: 0
  - linearizable
decision: postgres-standby
runbook:
  incident: PostgreSQL commits hang
  notice: Writes hang without an error, and reads work.
  pager: |
    Writes hang, and reads work. There is no error, and `statement_timeout` does not end the wait. Connection pools fill with waiting sessions,
    so that it looks as if the primary were down.
  first: [postgres-waiting, postgres-standbys]
  decide:
    - postgres-commits-wait
    - see: Sessions wait in `SyncRep`, but always others.
      is: A slow standby, not a lost one.
      do: See `postgres-slow-standby`.
    - see: Sessions wait for a `Lock`.
      is: One transaction blocks the others.
      do: Find it with `pg_blocking_pids()`. Replication is not the cause.
    - postgres-primary-dead
  mitigate:
    - do: |
        Start the standby. The waiting commits then end by themselves, with their full guarantee. This is the answer if it takes minutes.
      where: standby
      change: "{postgres-start-standby}"
    - do: |
        Only if writes must continue without it, and the owner of the data agrees: wait for no standby. All waiting commits succeed at once. From
        then on, a loss of the primary loses acknowledged writes.
      where: primary
      change: |
        is_primary || refuse "this server is not the primary"
        ! streams_to "{joiner}" || refuse "{joiner} is back: this step is not needed"
        [ "$ACCEPT_DATA_LOSS" = yes ] || refuse "this gives up the second copy of each commit: set ACCEPT_DATA_LOSS=yes"
        {psql} -c "ALTER SYSTEM SET synchronous_standby_names = ''" -c "SELECT pg_reload_conf()"
    - do: |
        Do not cancel the waiting sessions. Each cancelled commit becomes visible and is reported as a success, with a warning that few programs
        read (SQLSTATE 01000), and it is on no other server. A query timeout in JDBC does the same.
  verify: [postgres-standbys, postgres-waiting, postgres-write]
  after: |
    Restore `synchronous_standby_names`. With two standbys, `ANY 1 (a, b)` waits for either, and the loss of one stops nothing. Never promote a
    standby that was away: it lacks what was committed without it.
