# yaml-language-server: $schema=drill.schema.json
title: An old PostgreSQL primary resumes after failover
believes: A suspended primary accepts writes again when it resumes after a failover; PostgreSQL itself does not fence it.
teaches: [gray-failure, fencing, split-brain, replication]
store: postgres
workload: {clients: 8, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject:
      fault: pause # until its node wakes it and fences it: between the two it is a primary
      target: primary
      for: 14s
      steps:
        - steady: 3s
        - action: {do: promote, target: standby, within: 10s}
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted}
  - losses-salvaged
decision: postgres-fencing
runbook:
  pager: |
    The failover went well. Minutes later writes are missing, or appear twice. The old primary was never dead: its virtual machine was
    suspended, or its disk hung. It woke, executed what was waiting in its sockets, and acknowledged it on the old timeline.
  first:
    - postgres-roles
    - do: Who still talks to the old primary?
      where: primary
      run: |
        {psql} -c "SELECT client_addr, state, backend_start, state_change FROM pg_stat_activity WHERE backend_type = 'client backend' ORDER BY state_change DESC LIMIT 10"
      shows: Connection pools keep old connections, and do not look for another primary.
    - do: Did the machine stand still?
      where: primary
      run: "{postgres-log}"
      shows: A gap between two times in the log is the pause.
  decide:
    - see: Two servers are primaries, and the one with the lower timeline has a gap in its log.
      is: An old primary that resumed after the failover.
      do: Isolate it at once, then treat it as the losing side.
    - see: Two servers are primaries, and none was paused.
      is: A split brain by a wrong promotion.
      do: See `postgres-split-brain`.
    - see: One server is the primary, and writes are missing.
      is: The failover lost what the standby had not received.
      do: See `postgres-failover`, last section.
  mitigate:
    - do: Stop the old primary, also for the next boot. Each second of it adds rows that will be lost.
      where: old-primary
      change: "{postgres-fence}"
    - postgres-keep-copy
    - postgres-rejoin
  verify: [postgres-healthy]
  after: |
    Promote only when the old primary is off for certain (power, hypervisor, or a block in the network), or let a watchdog on its server stop it
    when it loses its lease. A longer timeout before the failover makes this rarer, and never impossible.
