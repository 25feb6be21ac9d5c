---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: muster-drills
spec:
  # Muster's own metrics, by its textfile-collector file or --serve-metrics.
  groups:
    - name: drills
      rules:
        # After kill -9, a file or a Pushgateway still says that the drill is active. Then its heartbeat stands still; and no drill lasts 35 minutes.
        - alert: MusterFaultLeftOpen
          expr: |
            muster_faults_open > 0 unless on (site) (muster_drill_active == 1
                unless timestamp(muster_heartbeat_timestamp_seconds) - muster_heartbeat_timestamp_seconds > 60)
              or muster_faults_open > 0 and min_over_time(muster_faults_open[35m]) > 0 and muster_faults_open offset 35m
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: "{{ $value }} faults of a drill are still open on {{ $labels.site }}"
            description: A drill ended without recovering everything that it broke. Type "muster heal".
            runbook_url: https://example.com/muster/docs/commands.md#what-happens-if-muster-dies
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: muster-error-budget
spec:
  # The share of requests that may fail, and how fast it is spent (Google SRE Workbook, "Alerting on SLOs"). For another objective change
  # slo:error_budget:ratio alone. Every endpoint of K3s serves all metrics, so one job counts, not their sum.
  # At a scrape interval above 30 s, one minute may have only one sample. irate then gives the rate between the last two.
  groups:
    - name: error-budget
      rules:
        - record: slo:error_budget:ratio
          expr: vector(0.001)

        - record: slo:requests:rate1m
          labels: {service: kubernetes-api}
          expr: |
            max(sum by (job) (rate(apiserver_request_total{verb!~"WATCH|CONNECT"}[1m])
              or irate(apiserver_request_total{verb!~"WATCH|CONNECT"}[3m])))
        - record: slo:errors:rate1m
          labels: {service: kubernetes-api}
          expr: |
            max(sum by (job) (rate(apiserver_request_total{verb!~"WATCH|CONNECT",code=~"5.."}[1m])
              or irate(apiserver_request_total{verb!~"WATCH|CONNECT",code=~"5.."}[3m])))
              or vector(0)

        - record: slo:requests:rate1m
          labels: {service: etcd}
          expr: |
            max(sum by (job) (rate(grpc_server_handled_total{grpc_service="etcdserverpb.KV"}[1m])
              or irate(grpc_server_handled_total{grpc_service="etcdserverpb.KV"}[3m])))
        - record: slo:errors:rate1m
          labels: {service: etcd}
          expr: |
            max(sum by (job) (rate(grpc_server_handled_total{grpc_service="etcdserverpb.KV",grpc_code=~"Unknown|DeadlineExceeded|ResourceExhausted|Internal|Unavailable|DataLoss"}[1m])
              or irate(grpc_server_handled_total{grpc_service="etcdserverpb.KV",grpc_code=~"Unknown|DeadlineExceeded|ResourceExhausted|Internal|Unavailable|DataLoss"}[3m])))
              or vector(0)

        # PostgreSQL does not count refused calls: each moment counts as one request, and fails unless there is exactly one primary.
        - record: slo:requests:rate1m
          labels: {service: postgres}
          expr: count(postgres:servers:count)
        - record: slo:errors:rate1m
          labels: {service: postgres}
          expr: count(postgres:primaries:count != 1) or vector(0)

        - alert: ErrorBudgetBurnsFast
          expr: |
            sum_over_time(slo:errors:rate1m[1h]) / sum_over_time(slo:requests:rate1m[1h]) > 14.4 * scalar(slo:error_budget:ratio)
              and sum_over_time(slo:errors:rate1m[5m]) / sum_over_time(slo:requests:rate1m[5m]) > 14.4 * scalar(slo:error_budget:ratio)
          labels: {severity: critical}
          annotations:
            summary: "{{ $labels.service }} spends its monthly error budget within 2 days"
            description: "{{ $value | humanizePercentage }} of the requests of the last hour failed, and requests still fail."
            runbook_url: https://example.com/muster/runbooks/k3s-quorum-loss.md

        - alert: ErrorBudgetBurnsSlowly
          expr: |
            sum_over_time(slo:errors:rate1m[6h]) / sum_over_time(slo:requests:rate1m[6h]) > 6 * scalar(slo:error_budget:ratio)
              and sum_over_time(slo:errors:rate1m[30m]) / sum_over_time(slo:requests:rate1m[30m]) > 6 * scalar(slo:error_budget:ratio)
          labels: {severity: warning}
          annotations:
            summary: "{{ $labels.service }} spends its monthly error budget within 5 days"
            description: "{{ $value | humanizePercentage }} of the requests of the last 6 hours failed, and requests still fail."
            runbook_url: https://example.com/muster/runbooks/k3s-server-kill.md
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: muster-etcd
spec:
  # etcd, by its own metrics: plain etcd, and K3s with --etcd-expose-metrics. Each cluster is a job of its own, or has a label "cluster".
  # Every endpoint of K3s serves these metrics, so only jobs with "etcd" in their name count.
  groups:
    - name: etcd
      rules:
        - record: etcd:voters:count
          expr: count by (job, cluster) (up{job=~".*etcd.*"} unless on (job, cluster, instance) etcd_server_is_learner == 1)
        - record: etcd:voters_with_leader:count
          expr: |
            count by (job, cluster) (etcd_server_has_leader{job=~".*etcd.*"} == 1 unless on (job, cluster, instance) etcd_server_is_learner == 1)
              or 0 * etcd:voters:count

        - alert: EtcdNoLeader
          expr: etcd:voters_with_leader:count == 0
          for: 30s
          labels: {severity: critical}
          annotations:
            summary: etcd cluster {{ $labels.job }} has no leader
            description: No voter of {{ $labels.job }} follows a leader. Every write fails, and with K3s every change through the Kubernetes API. Pods that run go on.
            runbook_url: https://example.com/muster/runbooks/etcd-quorum-loss.md

        - alert: EtcdTooFewVoters
          expr: etcd:voters_with_leader:count < etcd:voters:count and etcd:voters_with_leader:count <= floor(etcd:voters:count / 2) + 1
          for: 2m
          labels: {severity: warning}
          annotations:
            summary: etcd cluster {{ $labels.job }} tolerates no further loss
            description: Only {{ $value }} voters of {{ $labels.job }} follow a leader. If one more fails, etcd loses quorum and takes no writes.
            runbook_url: https://example.com/muster/runbooks/etcd-follower-kill.md

        # Needs a scrape at least every 30 s: a change of the leader between the scrapes of two members shows two.
        - alert: EtcdConflictingLeaders
          expr: sum by (job, cluster) (etcd_server_is_leader{job=~".*etcd.*"}) > 1
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: "{{ $value }} members of etcd cluster {{ $labels.job }} say that they lead"
            description: A leader that is cut off from its peers steps down within seconds. Two that stay are two clusters, such as after one member was started with --force-new-cluster.
            runbook_url: https://example.com/muster/runbooks/etcd-leader-isolate.md

        # K3s saves a snapshot every 12 hours by default. Also counted: a snapshot that the leader sends to a member that lags far behind.
        - alert: EtcdSnapshotTooOld
          expr: |
            sum by (job, cluster) (increase(etcd_disk_backend_snapshot_duration_seconds_count{job=~".*etcd.*"}[13h])) == 0
              and on (job, cluster) count by (job, cluster) (etcd_server_has_leader offset 13h)
          labels: {severity: warning}
          annotations:
            summary: No snapshot of etcd cluster {{ $labels.job }} for 13 hours
            description: After a loss of quorum for good, everything that changed since the last snapshot is lost. Check the schedule and the free space where snapshots are saved.
            runbook_url: https://example.com/muster/runbooks/k3s-snapshot-restore.md
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: muster-postgres
spec:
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
