# yaml-language-server: $schema=drill.schema.json
title: An application's pod is killed
believes: Its controller replaces the pod at once, so the outage is no longer than the start of a pod.
teaches: [applications, readiness]
store: etcd
needs: k3s
workload: {clients: 3, rate: 30/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 10s
  - inject: {fault: pod-kill, target: {pod-of: probed}, for: 1m}
  - await: {redundancy: full, within: 5m} # and until every probe answers
  - steady: 5s
expect:
  - as-predicted
  - lost-writes: 0
decision:
  ask: How do the applications of {site} survive the end of a pod?
  trade-off: One replica is down for each start. A second one hides that, if the application can run twice.
  options:
    - use: the present replicas and readiness probes
      guarantee: The controller replaces a deleted pod at once.
      drawback: A sole replica is down until the new pod is ready, and an emptyDir starts empty.
  alternatives:
    - use: two replicas with a readiness probe
      guarantee: One pod serves while the other starts.
      drawback: The application must be able to run twice, and needs twice the memory.
runbook:
  incident: An application's pod does not come back
  notice: One application does not answer, and all nodes are Ready.
  pager: One application refuses connections, or its ingress answers 502 or 503. All nodes are Ready.
  first:
    - do: Which pods are not ready?
      run: kubectl get pods -A -o wide | awk '{ split($3, ready, "/") } ready[1] != ready[2] && $4 != "Completed"'
    - do: What keeps them from starting?
      run: kubectl get events -A --field-selector=type=Warning --sort-by=.lastTimestamp | tail -n 20
  decide:
    - see: The pod is Running, not ready, and young.
      is: It is starting.
      do: Wait. Deleting it begins the start anew.
    - see: "`ImagePullBackOff` or `ErrImageNeverPull`."
      is: Only the former node had the image, or the registry is away.
      do: Bring the registry back, or import the image on this node.
    - see: "`CrashLoopBackOff`."
      is: It ends at its start. It may have needed the data of its emptyDir.
      do: Read its log with `kubectl logs --previous`.
  mitigate:
    - do: Remove the cause. Then delete the pod, which otherwise waits up to five minutes for its next attempt.
  verify:
    - do: Ask the application, as a user does.
      run: curl -sS -m 3 -o /dev/null -w '%{http_code}\n' "$WORKLOAD_URL"
  after: Without a readiness probe, a new pod gets requests before it can answer them.
