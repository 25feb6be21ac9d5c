# yaml-language-server: $schema=drill.schema.json
title: A node is drained for maintenance
believes: Every pod leaves the node, and no application is down for longer than muster impact --drain predicts.
teaches: [applications, maintenance, eviction]
store: etcd
needs: k3s
workload: {clients: 3, rate: 30/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 10s
  - inject: {fault: drain, target: {node-of: probed}, for: 2m}
  - await: {redundancy: full, within: 5m} # and until every probe answers
  - steady: 5s
expect:
  - as-predicted
  - lost-writes: 0
decision:
  ask: How do the applications of {site} get through the maintenance of a node?
  trade-off: A disruption budget keeps an application up only if it has a second replica. With one, it blocks the drain.
  options:
    - use: a drain with the present replicas and budgets
      guarantee: Each pod shuts down in order, and none is evicted against its budget.
      drawback: A sole replica is down for its start, and a pod with a local volume for the whole maintenance.
  alternatives:
    - use: two replicas and a budget of one unavailable pod
      guarantee: One ready pod remains throughout the drain.
      drawback: The other nodes need room for the evicted pods.
    - use: a reboot without a drain
      guarantee: No pod moves if the node is back within its toleration.
      drawback: Every pod of the node is down for the whole reboot.
runbook:
  incident: A drain hangs, or leaves applications down
  notice: A node stays SchedulingDisabled, and its drain does not end.
  pager: An upgrade stands still at one node. The drain repeats that an eviction would violate a disruption budget, or evicted pods stay Pending.
  first:
    - do: What is still on the node?
      run: kubectl get pods -A -o wide --field-selector=spec.nodeName="$NODE"
      shows: The pods of DaemonSets stay.
    - do: Which budget allows no eviction?
      run: kubectl get poddisruptionbudgets -A
      shows: One with 0 under `ALLOWED DISRUPTIONS`.
    - do: Why do evicted pods find no node?
      run: kubectl get events -A --field-selector=reason=FailedScheduling
  decide:
    - see: A budget allows 0, and its application has one replica.
      is: It can never be met.
      do: Add a replica, or let the budget allow one unavailable pod.
    - see: An operator owns the budget.
      is: It protects a primary, or the last replica of a volume.
      do: Switch over, or rebuild the replica elsewhere. Do not delete the budget.
    - see: An evicted pod is Pending.
      is: Its volume, its selector or its requests fit no other node.
      do: Finish the maintenance soon, or give it up with the step below.
  mitigate:
    - do: Stop the drain, and let the node take pods again.
      change: kubectl uncordon "$NODE"
  verify:
    - do: Ask the application, as a user does.
      run: curl -sS -m 3 -o /dev/null -w '%{http_code}\n' "$WORKLOAD_URL"
  after: No pod moves back by itself. Read the budgets before the next maintenance.
