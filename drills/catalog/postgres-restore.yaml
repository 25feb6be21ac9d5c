# yaml-language-server: $schema=drill.schema.json
title: PostgreSQL is restored after the loss of every disk
believes: A base backup and the archived WAL bring back every write but those of the last archive_timeout.
teaches: [base-backup, disaster-recovery, rpo, recovery]
store: postgres
workload: {kind: insert, clients: 8, rate: 100/s, keys: 16, reads: 0%, deadline: 1s}
timeline:
  - steady: 3s
  - inject:
      fault: {archive: {timeout: 5s}} # with {archive: {}}, a segment waits until it is full
      target: primary
      for: 3m # at most: it is over after the restore
      steps:
        - action: {do: snapshot, target: primary, within: 60s} # pg_basebackup
        - steady: 12s
        - inject:
            fault: lose-disk
            target: every
            for: 100s
            steps:
              - steady: 2s
              - action: {do: restore, target: primary, within: 90s} # ends when it accepts writes
  - await: {redundancy: full, within: 60s}
  - steady: 3s
expect:
  - restored-to-archive # the report names each lost write
  - write-gap: {at-most: 2m}
decision: postgres-replication
runbook:
  incident: PostgreSQL restore from a backup
  notice: The data of PostgreSQL is gone or damaged on every server.
  pager: |
    No server has usable data. A restore brings back the base backup and all archived WAL. The commits of the segment that was still open are lost.
  first: [postgres-backup-files]
  decide:
    - see: A standby still has its data.
      is: No case for a restore. The standby has more than the archive.
      do: See `postgres-failover`.
    - see: The servers run, and somebody has deleted rows.
      is: A mistake that the archive has too.
      do: See `postgres-pitr`.
    - see: The primary's `pg_wal` can still be read.
      is: It has the commits that were not archived.
      do: Copy the segments that the archive lacks into it, then go on below.
    - see: pgBackRest, Barman or CloudNativePG keeps the backups.
      is: A repository in that tool's format.
      do: Restore with that tool. The steps below are for `pg_basebackup` and a folder of WAL.
  mitigate:
    - postgres-stop-for-restore
    - do: Keep what is left of the data, and put the base backup in its place.
      where: primary
      change: "{postgres-restore-base}"
    - do: Replay the archive. The server stays read-only, and this step stops if WAL is missing.
      where: primary
      change: "{postgres-replay-archive}"
    - postgres-end-restore
  verify: [postgres-healthy]
  after: Take a new base backup. Tell the users the time of the last replayed commit, since all later ones are lost.
