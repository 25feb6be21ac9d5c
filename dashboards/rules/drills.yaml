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
