# yaml-language-server: $schema=drill.schema.json
title: PostgreSQL durability at each commit level
believes: From remote-write on, a failover loses no acknowledged write; lower levels can lose writes, and higher levels add latency.
teaches: [durability, synchronous-replication, rpo, replication, cap-and-pacelc]
store: postgres
workload: {kind: insert, clients: 8, rate: 200/s, keys: 16, reads: 20%, deadline: 1s}
timeline:
  - steady: 2s
  - inject:
      fault: {settings: {synchronous-standbys: "*", synchronous-commit: "off"}}
      target: primary
      for: 16s
      steps:
        - steady: 3s
        - inject:
            fault: kill
            target: primary
            for: 10s
            steps:
              - action: {do: promote, target: standby, within: 9s}
  - await: {redundancy: full, within: 30s}
  - inject:
      fault: {settings: {synchronous-standbys: "*", synchronous-commit: local}}
      target: primary
      for: 16s
      steps:
        - steady: 3s
        - inject:
            fault: kill
            target: primary
            for: 10s
            steps:
              - action: {do: promote, target: standby, within: 9s}
  - await: {redundancy: full, within: 30s}
  - inject:
      fault: {settings: {synchronous-standbys: "*", synchronous-commit: remote-write}}
      target: primary
      for: 16s
      steps:
        - steady: 3s
        - inject:
            fault: kill
            target: primary
            for: 10s
            steps:
              - action: {do: promote, target: standby, within: 9s}
  - await: {redundancy: full, within: 30s}
  - inject:
      fault: {settings: {synchronous-standbys: "*", synchronous-commit: "on"}}
      target: primary
      for: 16s
      steps:
        - steady: 3s
        - inject:
            fault: kill
            target: primary
            for: 10s
            steps:
              - action: {do: promote, target: standby, within: 9s}
  - await: {redundancy: full, within: 30s}
  - inject:
      fault: {settings: {synchronous-standbys: "*", synchronous-commit: remote-apply}}
      target: primary
      for: 16s
      steps:
        - steady: 3s
        - inject:
            fault: kill
            target: primary
            for: 10s
            steps:
              - action: {do: promote, target: standby, within: 9s}
  - await: {redundancy: full, within: 30s}
  - steady: 3s
expect:
  - write-gap: {at-most: predicted} # the longest of the five
  - lost-writes: 1000 # off and local may lose some: the report's table of failovers tells how many under which level
decision: postgres-commit
runbook:
  incident: PostgreSQL commit level
  notice: Acknowledged writes are missing after a crash or a failover.
  pager: |
    Nobody notices the level until a primary is lost. Then "committed" meant what `synchronous_commit` said, and what
    `synchronous_standby_names` left of it. Without names, all levels from `local` up mean the primary's own disk.
  first:
    - postgres-waiting
    - do: Which level do new sessions get?
      where: primary
      run: '{psql} -c "SHOW synchronous_commit"'
    - do: Which roles and databases have a level of their own?
      where: primary
      run: |
        {psql} -c "SELECT d.datname, s.setrole::regrole AS role, s.setconfig FROM pg_db_role_setting s LEFT JOIN pg_database d ON d.oid = s.setdatabase"
      shows: A session can also set its own level. Only the application's code shows that.
    - postgres-standbys
  decide:
    - see: "`synchronous_commit` is `off`."
      is: A crash of the primary alone loses up to three times `wal_writer_delay`.
      do: Use it only for data that can be written again.
    - see: "`local`, or no name in `synchronous_standby_names`."
      is: Safe against a crash of the primary, not against its loss.
      do: After a failover, expect missing writes. See `postgres-failover`.
    - see: "`remote_write`"
      is: Safe unless both machines crash at the same time.
      do: Good for most data.
    - see: "`on` or `remote_apply`, with a name."
      is: On two disks. With `remote_apply`, readers of the standby see it too.
      do: Name two standbys, or the loss of one stops all writes.
  mitigate:
    - do: Set the level for the transactions that matter, not for all.
      where: primary
      change: |
        is_primary || refuse "this server is not the primary"
        {psql} -c "ALTER ROLE \"${DB_ROLE:?}\" SET synchronous_commit = 'on'"
  verify: [postgres-standbys, postgres-waiting]
  after: |
    Rehearse a failover at the level that you chose. The number of missing writes must be 0, not small. An acknowledgement with a warning
    (SQLSTATE 01000) was never a promise of two servers.
