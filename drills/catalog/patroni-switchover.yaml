# yaml-language-server: $schema=drill.schema.json
title: Patroni switches over to a standby
believes: A Patroni switchover loses no acknowledged write, and the former primary rejoins as a standby by itself.
teaches: [switchover, maintenance, patroni, replication]
store: postgres
workload: {kind: bank, clients: 8, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject:
      fault: switchover # by Patroni's REST API; nothing is done behind its back
      target: primary
      for: 15s # the drill fails if the primary moves again during this time
  - await: {redundancy: full, within: 60s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted}
  - lost-writes: 0
  - bank # no transfer by halves, whatever was in flight
decision: postgres-manager
runbook:
  incident: Patroni switchover
  notice: Planned work on the node of a primary that Patroni manages.
  pager: |
    Planned work on the primary's node. Patroni shuts the primary down, gives its leader lock to the named standby, and that one promotes itself. For these
    seconds nothing can be written.
  first:
    - do: Who leads, and do all standbys follow?
      where: primary
      run: kubectl exec -n "$NAMESPACE" "$POD" -- patronictl list
      shows: |
        One `Leader`. Each replica is `running` or `streaming` on the same timeline, with a lag of 0. "Maintenance mode" means that Patroni promotes nobody.
    - postgres-standbys
  decide:
    - see: A replica streams with a lag of 0.
      is: Ready for a switchover.
      do: Switch over with the step below.
    - see: Patroni answers with 412.
      is: No replica is fit, or the candidate has the tag `nofailover`. Nothing was done.
      do: Repair the replica first. In synchronous mode, only a synchronous standby is accepted.
    - see: No `Leader` for longer than the TTL (30 s unless set).
      is: Patroni cannot reach its lock store, or is paused.
      do: Check the Kubernetes API or etcd first. Then `patronictl resume`.
    - postgres-commits-wait
  mitigate:
    - do: |
        Switch over. Never use `pg_promote()` on a server that Patroni manages: it does not hold the lock, and you could get two primaries.
      where: old-primary
      change: |
        is_primary || refuse "{joiner} is not the primary"
        streams_to "{source}" || refuse "{source} does not stream from it"
        kubectl exec -n "$NAMESPACE" "$POD" -- patronictl switchover "${CLUSTER:?}" --candidate "{source}" --force
  verify:
    - do: The candidate leads on the next timeline, and the old primary follows.
      where: primary
      run: kubectl exec -n "$NAMESPACE" "$POD" -- patronictl list
    - postgres-healthy
  after: If the old primary had more than its standby had received, Patroni rewinds it or copies it again. That takes time.
