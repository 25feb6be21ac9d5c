# yaml-language-server: $schema=drill.schema.json
title: PostgreSQL goes back to before a mistaken DELETE
believes: Point-in-time recovery brings the deleted rows back, and discards every write that came after its target.
teaches: [base-backup, disaster-recovery, rpo, recovery]
store: postgres
workload: {kind: insert, clients: 8, rate: 100/s, keys: 16, reads: 0%, deadline: 1s}
timeline:
  - steady: 3s
  - inject:
      fault: {archive: {timeout: 5s}}
      target: primary
      for: 3m # at most: it is over after the restore
      steps:
        - action: {do: snapshot, target: primary, within: 60s} # pg_basebackup
        - steady: 5s
        - action: {do: mark, target: primary, within: 10s} # a restore point
        - action: {do: delete-rows, target: primary, within: 10s} # the standby deletes them too
        - steady: 3s # acknowledged, and discarded by the restore
        - action: {do: restore, to: mark, target: primary, within: 90s} # stops every server first
  - await: {redundancy: full, within: 60s}
  - steady: 3s
expect:
  - restored-to-mark
  - write-gap: {at-most: 2m}
decision: postgres-replication
runbook:
  incident: PostgreSQL rows deleted by mistake
  notice: Somebody has deleted or overwritten data, and the standby has done the same.
  pager: |
    A DELETE, UPDATE or DROP has hit the wrong rows. Write down the time. Point-in-time recovery takes all databases of the server back to just
    before it, and discards every later commit.
  first: [postgres-backup-files]
  decide:
    - see: The later commits matter, and few tables are affected.
      is: A case for a second server.
      do: Restore on a spare machine with `archive_mode = off`, and copy the rows from there.
    - see: The base backup is newer than the mistake.
      is: It has the mistake too.
      do: Set `BASE_BACKUP` to an older one.
    - see: The later commits may go.
      is: A case for a restore in place.
      do: Stop the applications, set `RESTORE_TO` and `ACCEPT_DATA_LOSS`, and go on below.
  mitigate:
    - postgres-stop-for-restore
    - do: Keep a copy of the data, which has the later commits, and put the base backup in its place.
      where: primary
      change: "{postgres-restore-base}"
    - do: |
        Replay the archive up to `RESTORE_TO`. The server then pauses, read-only. Look at the rows. If they are still missing, set an earlier
        time and begin again with the first step.
      where: primary
      change: "{postgres-replay-to-time}"
    - postgres-end-restore
  verify: [postgres-healthy]
  after: Take a new base backup. Keep the copy of the old data until nobody misses one of the discarded commits.
