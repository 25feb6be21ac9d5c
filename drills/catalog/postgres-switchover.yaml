# yaml-language-server: $schema=drill.schema.json
title: A planned PostgreSQL switchover
believes: A primary that shuts down cleanly sends all its WAL first, so a switchover loses no acknowledged write.
teaches: [switchover, maintenance, replication]
store: postgres
workload: {kind: bank, clients: 8, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject:
      fault: stop # a fast shutdown: the server waits until its standbys have all of its WAL
      target: primary
      for: 12s
      steps:
        - action: {do: promote, target: standby, within: 10s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted}
  - lost-writes: 0
  - bank # no transfer by halves, whatever was in flight
decision: postgres-manager
runbook:
  incident: PostgreSQL switchover
  notice: Planned work on the primary's server.
  pager: |
    Planned work on the primary's server. Between the shutdown and the promotion nothing can be written, which takes a second or two. If it
    takes longer, the shutdown waits for a client, a checkpoint, or a standby.
  first: [postgres-standbys, postgres-slots]
  decide:
    - see: A standby streams, and `bytes_behind` is near 0.
      is: It can take over.
      do: Switch over with the steps below.
    - see: No standby streams, or it is far behind.
      is: It would lose writes.
      do: Do not start. Wait, or repair the standby. See `postgres-replica-rebuild`.
    - see: After the shutdown, step 2 says that the standby lacks the end of the WAL.
      is: The shutdown did not send everything.
      do: |
        Promote nobody. On the old primary, delete `standby.signal` and the line `disabled` of `start.conf`, and start it. Nothing is lost by that.
    - postgres-two-primaries
  mitigate:
    - do: |
        Stop the primary in order, also for the next boot, and mark its data as a standby's. A checkpoint first keeps the shutdown short. Never
        use the mode `immediate`, which sends nothing to the standby.
      where: old-primary
      change: "{postgres-hand-over}"
    - do: Promote the standby, if it has the old primary's WAL up to the shutdown.
      where: new-primary
      change: "{postgres-take-over}"
    - do: |
        Let the old primary replicate from the new one. This creates a role with `REPL_PASSWORD`, and its line in `pg_hba.conf`.
      where: new-primary
      change: "{postgres-admit}"
    - do: Start the old primary as a standby. It needs no rewind, because it has nothing that the new primary lacks.
      where: old-primary
      change: "{postgres-follow}"
  verify: [postgres-healthy, postgres-write]
  after: Compare the settings of both servers, such as `max_connections`, `synchronous_standby_names` and `archive_command`.
