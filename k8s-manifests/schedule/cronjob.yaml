# Not the namespace muster: the account for drills may create pods there, and could so read the Secret.
apiVersion: v1
kind: Namespace
metadata:
  name: muster-schedule
  labels:
    app.kubernetes.io/part-of: muster
    pod-security.kubernetes.io/enforce: restricted
---
# Posts the status of PostgreSQL. The Secret has MUSTER_NOTIFY_URL, SERVERS, PGUSER and PGPASSWORD.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: muster-status
  namespace: muster-schedule
  labels:
    app.kubernetes.io/part-of: muster
spec:
  schedule: "0 7 * * *"
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 3600
  jobTemplate:
    spec:
      backoffLimit: 0 # a second try would post a second result
      activeDeadlineSeconds: 600
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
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
              args: [schedule, run, status, --, status, --timeout, 5s, --servers, $(SERVERS)]
              env:
                - {name: HOME, value: /tmp}
                - {name: TMPDIR, value: /tmp}
              envFrom:
                - secretRef: {name: muster-schedule}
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
