# Scrapes every minute, and evaluations between them.
rule_files: [../error-budget.yaml, ../drills.yaml]
evaluation_interval: 50s
tests:
  - name: a window of one minute has one sample
    interval: 1m
    input_series:
      - {series: 'apiserver_request_total{job="apiserver",verb="GET",code="500"}', values: 0+60x10}
      - {series: 'grpc_server_handled_total{job="etcd",grpc_service="etcdserverpb.KV",grpc_code="Unavailable"}', values: 0+120x10}
    promql_expr_test:
      - eval_time: 200s
        expr: slo:errors:rate1m / slo:requests:rate1m
        exp_samples:
          - {labels: '{service="kubernetes-api"}', value: 1}
          - {labels: '{service="etcd"}', value: 1}

  - name: the heartbeat of a running drill is 55 s old at each scrape
    interval: 1m
    input_series:
      - {series: 'muster_faults_open{site="lab"}', values: 1x10}
      - {series: 'muster_drill_active{site="lab",drill="long"}', values: 1x10}
      - {series: 'muster_heartbeat_timestamp_seconds{site="lab",drill="long"}', values: -55+60x10}
    promql_expr_test:
      - {eval_time: 200s, expr: 'ALERTS', exp_samples: []}
