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
