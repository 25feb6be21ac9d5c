# yaml-language-server: $schema=drill.schema.json
title: The PostgreSQL primary's clock jumps
believes: PostgreSQL orders its writes by the log and not by the clock; a wrong clock loses none of them, but their timestamps are wrong.
teaches: [clocks, replication, commit-timestamps, distributed-time]
store: postgres
workload: {clients: 8, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 5s
  - inject:
      fault: {clock-jump: {by: 10m}}
      target: primary
      for: 12s
  - await: {redundancy: full, within: 30s}
  - steady: 5s
expect:
  - write-gap: {at-most: predicted}
  - lost-writes: 0
  - linearizable
decision: postgres-servers
runbook:
  incident: PostgreSQL clock is wrong
  notice: New rows have times in the future.
  pager: |
    New rows have times in the future. The lag of a standby, computed from times, is negative. The primary's log may say "terminating walsender
    process due to replication timeout"; the standby reconnects by itself.
  first:
    - do: What time does each server have?
      where: each
      run: '{psql} -c "SELECT clock_timestamp()"'
    - do: Compare it with the machine's clock, and with your own.
      where: each
      run: date --utc --iso-8601=seconds
    - postgres-standbys
  decide:
    - see: One server's time differs from all others.
      is: Its clock has jumped.
      do: Correct the clock with the steps below. PostgreSQL loses no write.
    - see: All clocks agree, and rows have times in the future.
      is: The clock was wrong, and has been corrected.
      do: Find the affected rows.
    - see: The clocks agree, and the standby is behind in bytes.
      is: A real lag.
      do: See `postgres-cascading-lag`.
  mitigate:
    - do: Let the time service correct a small difference slowly.
      where: primary
      change: "{restart-time-service}"
    - do: |
        If the clock is far off, first stop the programs that write times that matter. Then set the clock. PostgreSQL needs no restart.
  verify:
    - do: The times of all servers agree.
      where: each
      run: '{psql} -c "SELECT clock_timestamp()"'
    - postgres-standbys
  after: |
    Check what else counts by the clock: certificates, tokens, cron jobs, retention by age. A recovery to a point in time can stop too early in
    this part of the log: name the target by LSN or transaction instead.
