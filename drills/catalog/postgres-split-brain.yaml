# yaml-language-server: $schema=drill.schema.json
title: Two PostgreSQL primaries accept writes
believes: A standby that is promoted while the old primary runs causes a split brain; what the losing side acknowledged is identified and salvaged before it is rewound.
teaches: [split-brain, fencing, timeline, salvage, replication, cap-and-pacelc]
store: postgres
workload: {clients: 8, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject:
      fault: {isolate: {from: peers}} # the servers do not hear each other; clients reach both
      target: primary
      for: 14s
      steps:
        - steady: 3s
        - action: {do: promote, target: standby, within: 10s} # by somebody who took the primary for dead
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - losses-salvaged
decision: postgres-fencing
runbook:
  pager: |
    No alert, unless one counts primaries. Some clients write to one server and some to the other, and each gets its acknowledgement. Rows that
    one client wrote are missing for another. Monitoring that only asks whether there is a primary reports success.
  first:
    - postgres-roles
    - do: Which timeline does each primary write?
      where: each
      run: '{psql} -c "SELECT CASE WHEN NOT pg_is_in_recovery() THEN pg_walfile_name(pg_current_wal_lsn()) END AS wal_file"'
      shows: The first 8 digits of the file name are the timeline. The higher one was promoted later.
    - do: Which clients does each server have?
      where: each
      run: |
        {psql} -c "SELECT client_addr, count(*), max(state_change) AS last_active FROM pg_stat_activity WHERE backend_type = 'client backend' GROUP BY client_addr"
      shows: The server with most clients usually has the writes that matter.
  decide:
    - postgres-two-primaries
    - see: Both are primaries, and `system_identifier` differs.
      is: Two different clusters. Somebody's address or DNS name is wrong.
      do: Correct the address. Rewind nothing.
    - see: The lower timeline woke up after a pause.
      is: An old primary that resumed.
      do: See `postgres-zombie-primary`.
    - see: Most clients never left the server with the lower timeline.
      is: The promotion was the mistake.
      do: Keep that server. The promoted one loses.
  mitigate:
    - do: |
        Keep clients away from the losing side at once: each second adds rows to reconcile. This makes new transactions read-only, and ends the
        open ones. Either server can be the loser, whichever was promoted.
      where: loser
      change: "{postgres-read-only}"
    - do: Save the losing side's rows in a form that you can read.
      where: loser
      change: "{postgres-dump}"
    - do: Stop the losing side, also for the next boot. The steps after this one need the network between both servers.
      where: loser
      change: "{postgres-fence}"
    - postgres-keep-copy
    - postgres-rejoin
    - do: |
        Merge the saved rows together with the owner of the data. A row that both sides changed needs a person. Look for keys that both sequences
        gave out.
  verify: [postgres-healthy, postgres-write]
  after: |
    Close the gap: something must stop or isolate the old primary before a standby is promoted. PostgreSQL itself does not do that.
