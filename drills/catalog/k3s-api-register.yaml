# yaml-language-server: $schema=drill.schema.json
title: What a controller sees while etcd loses its leader
believes: Optimistic locking by resourceVersion holds and quorum reads are never stale, but an isolated server's cache returns stale lists.
teaches: [optimistic-locking, stale-reads, network-partition, eventual-consistency, idempotency]
store: kubernetes
needs: k3s
workload: {clients: 9, rate: 45/s, keys: 8, reads: 30%, swaps: 40%, deadline: 1s}
timeline:
  - steady: 4s
  - inject: {fault: {isolate: {from: peers}}, target: leader, for: 20s}
  - await: {redundancy: full, within: 2m}
  - steady: 4s
expect:
  - write-gap: {at-most: predicted} # one election of etcd among the majority
  - lost-writes: 0
  - linearizable # reads without a resourceVersion, and compare-and-sets with the one that they read
  - staleness: {at-most: 30s} # lists with resourceVersion=0: as old as the cut-off server is cut off
  - elections: {at-most: 2}
decision: k3s-servers
runbook:
  incident: K3s server serves old data
  notice: Controllers on one server act on old objects, and fail with "the object has been modified".
  pager: |
    Controllers on one server act on what was true minutes ago. Their writes fail with "the object has been modified" or time out. On the other servers all
    is well. That server answers lists quickly.
  first:
    - do: How old is the cache of each server?
      run: |
        for server in $SERVERS; do
          kubectl --server "https://$server:$API_PORT" get --raw '/api/v1/namespaces/default/configmaps?resourceVersion=0&limit=1' |
            grep -o '"resourceVersion":"[0-9]*"' | head -n 1
        done
      shows: A number that stays the same while the others grow belongs to a server that is cut off from etcd.
    - k3s-servers
  decide:
    - see: One server's `resourceVersion` does not grow, and its `has_leader` is 0.
      is: Its etcd member is isolated.
      do: Repair port 2380, or stop K3s there.
    - see: All servers agree, and writes conflict.
      is: Two writers change the same object. This is normal.
      do: Read the object again, then decide again.
    - k3s-no-quorum
  mitigate:
    - do: Stop K3s on the isolated server, so that no client reads its cache.
      where: member
      change: |
        ! is_serving "$(this_server)" || refuse "this server reaches the quorum"
        {etcd-halt}
    - do: Start it when the network works.
      where: member
      change: "{etcd-start}"
  verify: [k3s-healthy]
  after: |
    In your own controllers, always write with the `resourceVersion` that was read, and never take a list from a cache as proof that an object is absent. A
    timeout or HTTP 500 can mean that the write was applied.
