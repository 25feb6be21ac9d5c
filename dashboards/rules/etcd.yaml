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
