# Posts what the loss of each node would cost. The roles are those of ../impact.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: muster-impact
  namespace: muster-schedule
  labels:
    app.kubernetes.io/part-of: muster
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: muster-schedule
  labels:
    app.kubernetes.io/part-of: muster
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: muster-impact}
subjects: [{kind: ServiceAccount, name: muster-impact, namespace: muster-schedule}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: muster-schedule
  namespace: kube-system
  labels:
    app.kubernetes.io/part-of: muster
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: muster-impact}
subjects: [{kind: ServiceAccount, name: muster-impact, namespace: muster-schedule}]
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: muster-impact
  namespace: muster-schedule
  labels:
    app.kubernetes.io/part-of: muster
spec:
  schedule: "0 7 1 * *"
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 3600
  jobTemplate:
    spec:
      backoffLimit: 0 # a second try would post a second result
      activeDeadlineSeconds: 600
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: muster-impact
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 65534
            runAsGroup: 65534
            seccompProfile: {type: RuntimeDefault}
          containers:
            - name: muster
              image: localhost/muster
              imagePullPolicy: Never
              command:
                - sh
                - -ec
                - |
                  account=/var/run/secrets/kubernetes.io/serviceaccount
                  cat >/tmp/kubeconfig <<END
                  apiVersion: v1
                  kind: Config
                  clusters: [{name: own, cluster: {server: "https://kubernetes.default.svc", certificate-authority: $account/ca.crt}}]
                  users: [{name: own, user: {token: $(cat $account/token)}}]
                  contexts: [{name: own, context: {cluster: own, user: own}}]
                  END
                  exec muster schedule run impact -- impact --kubeconfig /tmp/kubeconfig --context own
              env:
                - {name: HOME, value: /tmp}
                - {name: TMPDIR, value: /tmp}
                - {name: MUSTER_NOTIFY_URL, valueFrom: {secretKeyRef: {name: muster-schedule, key: IMPACT_NOTIFY_URL}}}
              resources:
                requests: {cpu: 100m, memory: 256Mi}
                limits: {memory: 768Mi}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
              volumeMounts:
                - {name: tmp, mountPath: /tmp}
          volumes:
            - name: tmp
              emptyDir: {sizeLimit: 64Mi}
