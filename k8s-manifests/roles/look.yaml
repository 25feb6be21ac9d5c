# For status, plan and doctor: reads, and nothing else. The account for drills reads too, so each binding names both accounts.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: muster-look
  namespace: muster
  labels:
    app.kubernetes.io/part-of: muster
automountServiceAccountToken: false
---
# Nodes have no namespace. Their conditions, labels and annotations tell of readiness and of etcd members.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: muster-look
  labels:
    app.kubernetes.io/part-of: muster
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list, watch]
  # Where K3s has put its snapshots. These objects hold neither data nor credentials.
  - apiGroups: [k3s.cattle.io]
    resources: [etcdsnapshotfiles]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: muster-look
  labels:
    app.kubernetes.io/part-of: muster
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: muster-look
subjects:
  - kind: ServiceAccount
    name: muster-look
    namespace: muster
  - kind: ServiceAccount
    name: muster-drill
    namespace: muster
---
# Who leads the control plane, and since when.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: muster-look
  namespace: kube-system
  labels:
    app.kubernetes.io/part-of: muster
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: muster-look
  namespace: kube-system
  labels:
    app.kubernetes.io/part-of: muster
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: muster-look
subjects:
  - kind: ServiceAccount
    name: muster-look
    namespace: muster
  - kind: ServiceAccount
    name: muster-drill
    namespace: muster
---
# When each kubelet was heard last.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: muster-look
  namespace: kube-node-lease
  labels:
    app.kubernetes.io/part-of: muster
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: muster-look
  namespace: kube-node-lease
  labels:
    app.kubernetes.io/part-of: muster
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: muster-look
subjects:
  - kind: ServiceAccount
    name: muster-look
    namespace: muster
  - kind: ServiceAccount
    name: muster-drill
    namespace: muster
---
# What drills left in their own namespace. Pods and events of others are none of Muster's business.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: muster-look
  namespace: muster
  labels:
    app.kubernetes.io/part-of: muster
rules:
  - apiGroups: [""]
    resources: [pods, events, configmaps]
    verbs: [get, list]
  # This namespace itself, whether it is there.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: muster-look
  namespace: muster
  labels:
    app.kubernetes.io/part-of: muster
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: muster-look
subjects:
  - kind: ServiceAccount
    name: muster-look
    namespace: muster
  - kind: ServiceAccount
    name: muster-drill
    namespace: muster
