# yaml-language-server: $schema=drill.schema.json
title: The PostgreSQL primary dies, a standby takes over
believes: An asynchronous failover costs the last acknowledged writes that the standby had not received; each of them can be identified and salvaged.
teaches: [failover, replication, rpo, pg-rewind, delivery-semantics, first-steps]
store: postgres
workload: {clients: 8, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject:
      fault: kill
      target: primary
      for: 14s
      steps:
        - steady: 3s # in place of detection: an operator's time, or the time-out of a tool
        - action: {do: promote, target: standby, within: 10s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted} # the drill's own waiting, then the promotion
  - losses-salvaged
decision: postgres-standby
runbook:
  incident: PostgreSQL failover
  notice: The primary is down. Every write fails with "connection refused" or "read-only transaction".
  pager: |
    Every write fails, and nothing ends that by itself: streaming replication promotes nobody. Clients of the primary get "connection
    refused". Clients of a standby get "cannot execute INSERT in a read-only transaction" (SQLSTATE 25006). Reads at the standby work, and grow
    old.
  first: [postgres-server, postgres-receiver, postgres-received]
  decide:
    - postgres-primary-dead
    - postgres-primary-hidden
    - see: The primary's machine is up, and the server can start.
      is: A crash. The server recovers by itself and loses nothing.
      do: Start it. Promote only if its recovery takes longer than your users can wait.
    - postgres-two-primaries
    - postgres-commits-wait
    - postgres-no-space
  mitigate:
    - do: |
        Stop the old primary, also for the next boot. If you cannot reach its machine, switch it off and go on; paste this block when it is back,
        before clients can reach it. If it runs anywhere after the promotion, you have a split brain.
      where: old-primary
      change: "{postgres-fence}"
    - do: Promote the standby with the highest `received`. This cannot be undone.
      where: new-primary
      change: "{postgres-promote}"
    - do: |
        Point the clients at it; its `pg_hba.conf` must admit them. With all hosts in the URL and
        `target_session_attrs=read-write` (JDBC: `targetServerType=primary`) they find it by themselves. The outage is over. The next steps
        bring the redundancy back.
    - postgres-keep-copy
    - postgres-rejoin
  verify: [postgres-healthy, postgres-write]
  after: |
    Writes that only the old primary had are in the copy of its data directory. List them, and give the list to the owner of the data. None of
    them comes back by itself.
