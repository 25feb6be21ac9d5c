# yaml-language-server: $schema=drill.schema.json
title: The PostgreSQL primary's disk is full
believes: A primary that cannot write its WAL crashes at once; no acknowledged write is lost, and it comes back once there is space.
teaches: [capacity, durability, write-ahead-log]
store: postgres
workload: {clients: 8, rate: 100/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: disk-full, target: primary, for: 10s} # data and log share the disk: PANIC, and the restart needs space too
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # nobody promotes: as long as the disk is full, then a restart with its recovery
  - lost-writes: 0 # what it acknowledged last is in its log, which nobody may delete
  - linearizable
decision: postgres-servers
runbook:
  incident: PostgreSQL disk full
  notice: Statements fail with "No space left on device", then the server ends with a PANIC.
  pager: |
    First single statements fail: "could not extend file ... No space left on device" (SQLSTATE 53100). Then the log needs a new file, and the
    server ends with a PANIC. It recovers, fails for the same reason, and stays down. A standby still answers reads.
  first:
    - postgres-server
    - do: Which file system is full? Data and `pg_wal` can be on two.
      where: primary
      run: "{postgres-disk}"
    - do: If the server still runs, why does it keep WAL?
      where: primary
      run: '{psql} -c "SELECT archived_count, failed_count, last_failed_wal FROM pg_stat_archiver"'
      shows: A `failed_count` that rises is an `archive_command` that fails. WAL stays until it succeeds.
    - postgres-slots
  decide:
    - see: The log has a PANIC with "No space left on device".
      is: The primary is down because of its disk.
      do: Make space, then start it. It loses nothing.
    - see: Single statements fail, and the server runs.
      is: The disk is nearly full.
      do: Make space now. The PANIC comes next.
    - see: "`pg_wal` is the largest folder."
      is: A dead slot, or an archive that fails.
      do: Repair the archive, or drop the slot when the server runs.
    - postgres-primary-dead
  mitigate:
    - do: |
        Make space outside the data directory: old journals, dumps. Or enlarge the file system. Never delete anything below `pg_wal`, and never run
        `pg_resetwal`: that is acknowledged data.
      where: primary
      change: "{vacuum-journal}"
    - do: Start the server, unless a standby was promoted meanwhile. It replays its log by itself.
      where: primary
      change: "{postgres-start}"
    - do: If no space can be made within minutes, promote the standby instead. See `postgres-failover`.
  verify: [postgres-healthy, postgres-write]
  after: |
    Alert on the free space of the data directory and of `pg_wal`, and on the WAL that slots keep. Set `max_slot_wal_keep_size`.
