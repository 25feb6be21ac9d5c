# yaml-language-server: $schema=drill.schema.json
title: CloudNativePG switches over to a standby
believes: A CloudNativePG switchover loses no acknowledged write, and the former primary rejoins as a standby by itself.
teaches: [switchover, maintenance, cloudnative-pg, replication]
store: postgres
workload: {kind: bank, clients: 8, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject:
      fault: switchover # targetPrimary in the Cluster's status, as "kubectl cnpg promote" sets it; nothing is done behind its back
      target: primary
      for: 15s # the drill fails if the primary moves again during this time
  - await: {redundancy: full, within: 90s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted}
  - lost-writes: 0
  - bank # no transfer by halves, whatever was in flight
decision: postgres-manager
runbook:
  incident: CloudNativePG switchover
  notice: Planned work on the node of a primary that CloudNativePG manages.
  pager: |
    Planned work on the primary's node. The old primary shuts down, the named instance promotes itself, and the service `CLUSTER-rw` points at it. For these
    seconds nothing can be written.
  first:
    - do: Is the cluster healthy?
      run: kubectl get clusters.postgresql.cnpg.io -n "$NAMESPACE"
      shows: "`STATUS` must be `Cluster in healthy state`, and `READY` equal to `INSTANCES`."
    - do: Is the operator running? Without it, no switchover ends.
      run: kubectl get deployments -A -l app.kubernetes.io/name=cloudnative-pg
    - postgres-standbys
  decide:
    - see: All instances are ready, and the standby streams.
      is: Ready for a switchover.
      do: Promote it with the step below.
    - see: The phase stays "Switchover in progress".
      is: The old primary is still shutting down. `spec.switchoverDelay` allows it up to an hour.
      do: Read the log of its pod. End long transactions.
    - see: The primary is gone, and nobody ordered a switchover.
      is: A failover. The operator promotes by itself.
      do: Wait. Check that the operator runs.
    - postgres-commits-wait
  mitigate:
    - do: |
        Promote an instance that streams. What a lagging instance lacks is lost. Never use `pg_promote()` in a pod: the operator would not know.
      where: old-primary
      change: |
        is_primary || refuse "{joiner} is not the primary"
        streams_to "{source}" || refuse "{source} does not stream from it"
        kubectl cnpg promote -n "$NAMESPACE" "${CLUSTER:?}" "{source}"
  verify:
    - do: The new primary is the one that you named.
      run: kubectl get clusters.postgresql.cnpg.io -n "$NAMESPACE"
    - postgres-healthy
  after: Do not switch back before the old primary streams again.
