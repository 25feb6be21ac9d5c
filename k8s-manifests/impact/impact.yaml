# The account muster-impact can only list. Pods and ReplicaSets show their environment, which may hold secrets. Secrets it cannot read.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: muster-impact
  namespace: muster
  labels:
    app.kubernetes.io/part-of: muster
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: muster-impact
  labels:
    app.kubernetes.io/part-of: muster
rules:
  - apiGroups: [""]
    resources: [nodes, pods, services, persistentvolumeclaims, persistentvolumes]
    verbs: [list]
  - apiGroups: [apps]
    resources: [replicasets]
    verbs: [list]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [list]
  - apiGroups: [networking.k8s.io]
    resources: [ingresses, ingressclasses]
    verbs: [list]
  - apiGroups: [traefik.io]
    resources: [ingressroutes]
    verbs: [list]
  - apiGroups: [gateway.networking.k8s.io]
    resources: [httproutes]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: muster-impact
  labels:
    app.kubernetes.io/part-of: muster
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: muster-impact
subjects:
  - kind: ServiceAccount
    name: muster-impact
    namespace: muster
  - kind: ServiceAccount
    name: muster-look
    namespace: muster
  - kind: ServiceAccount
    name: muster-drill
    namespace: muster
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: muster-impact
  namespace: kube-system
  labels:
    app.kubernetes.io/part-of: muster
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: muster-impact
  namespace: kube-system
  labels:
    app.kubernetes.io/part-of: muster
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: muster-impact
subjects:
  - kind: ServiceAccount
    name: muster-impact
    namespace: muster
