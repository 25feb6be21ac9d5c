# etcd of K3s. Each server needs --etcd-expose-metrics.
apiVersion: monitoring.coreos.com/v1alpha1
kind: ScrapeConfig
metadata:
  name: k3s-etcd
spec:
  scrapeInterval: 15s
  kubernetesSDConfigs:
    - role: Node
  relabelings:
    - sourceLabels: [__meta_kubernetes_node_label_node_role_kubernetes_io_etcd]
      regex: "true"
      action: keep
    - sourceLabels: [__meta_kubernetes_node_address_InternalIP]
      targetLabel: __address__
      replacement: $1:2381
    - sourceLabels: [__meta_kubernetes_node_name]
      targetLabel: instance
    - targetLabel: job
      replacement: k3s-etcd
---
# Every cluster of CloudNativePG, each as a job of its own.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: cloudnative-pg
spec:
  namespaceSelector: {any: true}
  selector:
    matchExpressions:
      - {key: cnpg.io/cluster, operator: Exists}
      - {key: cnpg.io/poolerName, operator: DoesNotExist}
  podMetricsEndpoints:
    - port: metrics
      interval: 15s
      relabelings:
        - sourceLabels: [__meta_kubernetes_pod_label_cnpg_io_cluster]
          targetLabel: job
