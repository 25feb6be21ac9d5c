# yaml-language-server: $schema=drill.schema.json
title: A PostgreSQL standby is rebuilt after data loss
believes: A standby that lost its data is rebuilt from the primary under load; writes continue, and none is lost.
teaches: [base-backup, replication-slots, redundancy, replication]
store: postgres
workload: {clients: 8, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject:
      fault: lose-data
      target: standby
      for: 20s
      steps:
        - steady: 3s # the slot on the primary keeps the WAL that the standby misses
        - action: {do: rebuild, target: hit, within: 12s} # ends when it streams, as one of the same cluster and timeline, with its slot
        - await: {redundancy: full, within: 4s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: 1s} # the checkpoint and the copy cost the primary's disk time, and nothing else
  - lost-writes: 0
decision: postgres-servers
runbook:
  incident: PostgreSQL standby lost
  notice: A standby does not come back, or logs "requested WAL segment has already been removed".
  pager: |
    A standby does not come back: its disk is gone, its data is damaged, or its log says "requested WAL segment has already been removed". The
    primary serves as before, but the next failure is the last one. WAL for the missing standby can fill the primary's disk.
  first: [postgres-standbys, postgres-slots, postgres-receiver]
  decide:
    - see: The log says that a WAL segment has been removed, and an archive has it.
      is: The standby was away for too long.
      do: Set `restore_command`. It catches up without a copy.
    - see: The data is there, on a timeline of its own.
      is: A former primary.
      do: Use `pg_rewind`. It is faster than a copy. See `postgres-failover`.
    - see: The data is gone or damaged.
      is: A lost standby.
      do: Copy it again with the steps below.
    - see: A slot without a standby keeps more WAL than the disk can hold.
      is: The primary is about to stop.
      do: Drop the slot now, with `SELECT pg_drop_replication_slot('NAME')`. The standby must be copied anyway.
  mitigate:
    - do: Stop what is left of the standby, also for the next boot. Check its disk, because a copy to a dying disk is wasted.
      where: standby
      change: "{postgres-retire-standby}"
    - do: |
        Let it replicate from the primary. This creates a role with `REPL_PASSWORD`, and its line in `pg_hba.conf`. Set `SLOT` to the standby's
        old slot, which otherwise keeps WAL for ever; a slot that is missing or `lost` is created.
      where: primary
      change: "{postgres-admit}"
    - do: Keep what is left of its data, and copy the primary's in its place.
      where: standby
      change: "{postgres-basebackup}"
    - do: Start it as a standby.
      where: standby
      change: "{postgres-start-standby}"
  verify: [postgres-healthy, postgres-slots]
  after: Limit the WAL that a slot can keep with `max_slot_wal_keep_size`, so that a dead standby never stops the primary.
