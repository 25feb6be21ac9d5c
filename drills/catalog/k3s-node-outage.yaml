# yaml-language-server: $schema=drill.schema.json
title: A node stays away until its pods are evicted
believes: Each application is down for as long as muster impact predicts from its replicas, tolerations and volumes.
teaches: [applications, node-failure, eviction, fate-sharing]
store: etcd
needs: k3s
workload: {clients: 3, rate: 30/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 10s
  - inject: {fault: node-loss, target: {node-of: probed}, for: 8m} # past the default toleration of 300 s
  - await: {redundancy: full, within: 5m} # and until every probe answers
  - steady: 5s
expect:
  - as-predicted
  - lost-writes: 0
decision:
  ask: How do the applications of {site} survive the loss of a node?
  trade-off: A shorter outage costs a second replica, storage that can move, or evictions after each short disturbance.
  options:
    - use: the present replicas and tolerations
      guarantee: A Deployment's pod moves to another node, if one fits and its volumes can follow.
      drawback: By default that takes about 6 minutes, and a StatefulSet's pod waits for its node.
  alternatives:
    - use: two replicas on different nodes
      guarantee: Half of the new connections fail for about a minute, and none after that.
      drawback: The application must be able to run twice, and needs twice the memory.
    - use: a toleration of 30 s
      guarantee: A pod that can move does so after about 90 s.
      drawback: A slow reboot also evicts it, with its emptyDir.
    - use: replicated storage
      guarantee: A volume no longer ties its pod to one node.
      drawback: Each write crosses the network, and the volume must be detached before it moves.
runbook:
  incident: Applications down with their node
  notice: Some applications do not answer, and one node is NotReady.
  pager: |
    Some applications time out, and others work. The node is NotReady after about a minute. Its pods are listed as Running for five minutes more.
  first:
    - k3s-nodes
    - do: What ran on the lost node?
      run: kubectl get pods -A -o wide --field-selector=spec.nodeName="$NODE"
      shows: With CoreDNS or the ingress controller among them, applications on other nodes fail too.
    - do: Why do replacements find no node?
      run: kubectl get events -A --field-selector=reason=FailedScheduling
  decide:
    - see: The node can be back within minutes.
      is: A short outage.
      do: Switch it on. Its pods start again with their data.
    - see: A new pod is Pending, for the node affinity of a volume.
      is: Its data is on the lost node.
      do: Repair the node, or restore the data from a backup.
    - see: A pod stays Terminating, and none replaces it.
      is: A StatefulSet, or an attached volume, waits for proof that the old pod has stopped.
      do: Release the pods with the steps below.
    - k3s-no-quorum
  mitigate:
    - do: Make sure that the node is off, by its power switch. Otherwise two pods may write to one volume.
    - do: Release its pods and volumes. This deletes the pods, and cannot be undone.
      change: |
        kubectl get node "$NODE" | grep -w NotReady || refuse "$NODE is not lost"
        kubectl taint node "$NODE" --overwrite node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
    - do: When the node is repaired and the pods have moved, let it take pods again.
      change: kubectl taint node "$NODE" node.kubernetes.io/out-of-service-
  verify:
    - do: Ask the application, as a user does.
      run: curl -sS -m 3 -o /dev/null -w '%{http_code}\n' "$WORKLOAD_URL"
  after: No pod moves back by itself. Replicas that were apart may now share a node.
