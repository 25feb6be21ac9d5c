# PostgreSQL for drills: a primary and its streaming standby. Write your own passwords into passwords.env, or let an overlay of yours give
# them; with those that stand there the servers refuse to begin. Apply with: kubectl apply -k k8s-manifests/postgres
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - namespace.yaml
  - service.yaml
  - statefulset.yaml
  - disruption.yaml
  - network.yaml
  - look.yaml
configMapGenerator:
  - name: postgres-scripts
    namespace: muster-postgres
    files:
      - pod/supervise.sh
      - pod/probe.sh
      - server-env.sh=pod/server-env-pod.sh
      - pod/hba.conf
      - server/server.sh
      - server/server-process.sh
      - server/server-replication.sh
      - server/server-settings.sh
      - server/server-copies.sh
      - server/server-trial.sh
      - server/server-reconcile.sh
      - server/server-loss.sh
      - server/server.conf
secretGenerator:
  - name: postgres-passwords
    namespace: muster-postgres
    envs:
      - passwords.env
