# PostgreSQL 14 and later, by postgres_exporter (pg_...) or CloudNativePG (cnpg_...). The servers of one cluster are one job.
groups:
  - name: postgres
    rules:
      # A cluster without any pod has no target. It is remembered for a day.
      - record: postgres:known:bool
        expr: group by (job, namespace) (last_over_time(pg_up[1d]) or last_over_time(cnpg_collector_up[1d]))
      # A server reports PostgreSQL's metrics, or is down. A Pooler in the same job is neither.
      - record: postgres:servers:count
        expr: |
          count by (job, namespace) (
            up and on (job, namespace, instance, pod) (pg_up or cnpg_collector_up)
              or (up == 0 unless on (job, namespace, instance, pod) last_over_time(cnpg_pgbouncer_up[1d])) and on (job, namespace) postgres:known:bool
          ) or 0 * postgres:known:bool
      - record: postgres:primaries:count
        expr: |
          count by (job, namespace) (pg_settings_in_hot_standby == 0 or cnpg_pg_replication_in_recovery == 0)
            or 0 * postgres:servers:count
      - record: postgres:standbys_streaming:count
        expr: |
          count by (job, namespace) (pg_stat_replication_pg_wal_lsn_diff{state="streaming"})
            or sum by (job, namespace) (cnpg_pg_replication_streaming_replicas)
            or 0 * postgres:servers:count
      - record: postgres:replayed:bytes
        expr: pg_stat_replication_pg_current_wal_lsn_bytes - pg_stat_replication_pg_wal_lsn_diff

      # Needs a scrape at least every 20 s: a switchover between the scrapes of two servers shows two.
      - alert: PostgresTwoPrimaries
        expr: postgres:primaries:count > 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} PostgreSQL servers of {{ $labels.job }} are primaries"
          description: Each takes writes that the other one does not have. Keep clients away from all but one, and throw nothing away before you know what each has.
          runbook_url: https://example.com/muster/runbooks/postgres-split-brain.md

      - alert: PostgresNoPrimary
        expr: postgres:primaries:count == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No PostgreSQL server of {{ $labels.job }} is a primary
          description: Every write fails. Find out whether the old primary comes back before you promote a standby.
          runbook_url: https://example.com/muster/runbooks/postgres-failover.md

      - alert: PostgresStandbyNotStreaming
        expr: postgres:standbys_streaming:count < postgres:servers:count - 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: A PostgreSQL standby of {{ $labels.job }} does not stream
          description: Only {{ $value }} standbys stream from the primary. The others fall behind, and what they lack is lost if one of them is promoted.
          runbook_url: https://example.com/muster/runbooks/postgres-replica-rebuild.md

      - alert: PostgresReplayStalled
        expr: |
          delta(postgres:replayed:bytes[5m]) == 0 and pg_stat_replication_pg_wal_lsn_diff > 0
            or cnpg_pg_replication_lag > 300
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: A PostgreSQL standby of {{ $labels.job }} no longer replays
          description: The standby {{ $labels.application_name }}{{ $labels.pod }} has applied nothing for 5 minutes, although there is something to apply. Its readers see old rows. Look for a paused replay and for a long query on the standby.
          runbook_url: https://example.com/muster/runbooks/postgres-cascading-lag.md

      # No exporter says by default who waits for a standby: a statement that takes long while a standby is missing looks the same.
      - alert: PostgresCommitsWaitForStandby
        expr: |
          max by (job, namespace) (pg_stat_activity_max_tx_duration{state="active"} or cnpg_backends_max_tx_duration_seconds{state="active"}) > 30
            and postgres:standbys_streaming:count < postgres:servers:count - 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: Commits in {{ $labels.job }} seem to wait for a lost synchronous standby
          description: A transaction has been active for {{ $value | humanizeDuration }}, and a standby is missing. To be sure, look for wait_event = 'SyncRep' in pg_stat_activity. Do not cancel such a commit, for it then counts as done.
          runbook_url: https://example.com/muster/runbooks/postgres-sync-standby-lost.md

      - alert: PostgresSlotRetainsWal
        expr: (pg_replication_slots_pg_wal_lsn_diff or cnpg_pg_replication_slots_pg_wal_lsn_diff) > 1024 * 1024 * 1024
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Replication slot {{ $labels.slot_name }} of {{ $labels.job }} retains {{ $value | humanize1024 }}B of WAL
          description: The primary keeps this WAL until the slot's standby has read it, if need be until the disk is full. Bring the standby back, or drop the slot and rebuild the standby.
          runbook_url: https://example.com/muster/runbooks/postgres-disk-full.md
