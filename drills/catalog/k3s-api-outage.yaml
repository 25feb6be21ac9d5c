# yaml-language-server: $schema=drill.schema.json
title: All K3s servers die while pods keep serving
believes: With every K3s server dead, pods and Services serve as before; only changes have to wait.
teaches: [control-plane, data-plane, static-stability]
store: k3s-pods
needs: k3s
workload: {clients: 9, rate: 45/s, keys: 16, reads: 30%, local-reads: 20%, deadline: 1s}
timeline:
  - steady: 4s
  - inject: {fault: kill, target: every, for: 15s}
  - await: {redundancy: full, within: 3m}
  - steady: 4s
expect:
  - writes-stop # through the API: ConfigMaps
  - local-read-gap: {at-most: 2s} # a pod on each node, asked through a port of that node
  - write-gap: {at-most: predicted} # as long as the fault is held, then restarts and an election
  - lost-writes: 0
decision: k3s-servers
runbook:
  incident: K3s API down on all servers
  notice: kubectl fails against every server, and users notice nothing.
  pager: |
    kubectl fails against every server, and users notice nothing: pods answer, and Services lead to them. What is missing shows later: nothing that dies
    is replaced, names of new Services do not resolve, and certificates are not renewed.
  first:
    - do: Ask the workload first. If users are served, there is time.
      run: curl -sS -m 3 -o /dev/null -w '%{http_code}\n' "$WORKLOAD_URL"
    - k3s-servers
    - k3s-log
  decide:
    - see: All servers ended at the same time.
      is: They share the cause, such as power, a certificate that expired, or an upgrade.
      do: Find it before you start them one by one.
    - see: K3s runs on all servers, and `has_leader` is 0.
      is: etcd has lost its quorum.
      do: See `etcd-quorum-loss`.
    - k3s-one-down
  mitigate:
    - do: |
        Reboot no node, drain none, and flush no packet filter. A node that reboots now comes back without its pods, because nothing tells its kubelet what to run.
    - do: Start the servers with their data. A majority serves again.
      where: member
      change: "{etcd-start}"
  verify:
    - k3s-healthy
    - do: The same pods run as before.
      run: kubectl get pods -A --sort-by=.status.startTime -o wide
  after: K3s renews its own certificates only when it starts. They are valid for a year.
