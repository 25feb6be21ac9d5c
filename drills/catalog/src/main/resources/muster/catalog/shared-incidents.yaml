# The runbooks that several drills share, because the person on call cannot tell their failures apart at first. Each is one page. The names are
# part of the drill format: stored runs refer to them.
incidents:
  etcd-member-down:
    incident: etcd member down
    notice: One member does not answer. Writes hung for some seconds, or nobody noticed anything.
    pager: |
      If the leader died, writes to the Kubernetes API hang or fail for some seconds, then work again by themselves. Controllers log
      "etcdserver: request timed out, possibly due to previous leader failure" or "etcdserver: no leader". If a follower died, or the leader
      was stopped in order, only the clients of that member notice it. On K3s, the API server of that node is gone too. Pods run on.

      An election alone fires none of the usual etcd alerts. The one for too few members fires after some minutes. With three members, no
      redundancy is left.
    first: [etcd-members, etcd-alarms, etcd-node]
    decide:
      - see: One member does not answer. The others name one leader, and the index rises.
        is: One member is down. The cluster serves, and tolerates one loss less.
        do: Do not touch the others. Read its log, then start it with the step below.
      - see: No leader yet, a majority answers, and less than 4 s (K3s 20 s) have passed.
        is: The election is still running. A split vote takes a second round.
        do: Wait.
      - see: No leader after that time, although a majority answers.
        is: The members do not hear each other, or their disks are too slow.
        do: Check port 2380 between the servers. See `etcd-network-partition`.
      - see: Its machine does not answer either.
        is: The machine or its network is down.
        do: Get it back with its disk. There is time, but no second chance.
      - see: The member ends right after each start, with an error about its data.
        is: Its data is damaged or gone.
        do: Replace the member while the majority works. See `etcd-member-replace`.
      - see: A planned restart paused writes for seconds, and systemd reports `status=9/KILL`.
        is: The process was killed, by a stop timeout or for lack of memory. An orderly stop costs milliseconds.
        do: Find out what kills it before you restart the next server.
      - etcd-no-quorum
      - etcd-hangs
      - etcd-unstable
    mitigate:
      - do: Start the member with its data. It fetches what it missed from the leader.
        where: member
        change: "{etcd-start}"
    verify: [etcd-healthy, etcd-write]
    after: |
      Find the cause: memory, disk, or a person. A cluster of three without one member tolerates no further loss, so restart the next server
      only after all voters have caught up. The leader does not return to its old place, and need not.

      A client with a long deadline waits longer than the outage: a write that was sent to a follower just before it noticed fails only after
      5 s plus twice the election timeout. That is 7 s with stock timers and 15 s with those of K3s. Shorter deadlines in clients help.

      On K3s, do not trust the node condition `EtcdIsVoter` for this: the leader's K3s refreshes it only every few minutes. Look at the age of
      its `lastHeartbeatTime`.
  etcd-network-partition:
    incident: etcd network partition
    notice: Every etcd process runs, and some report "no leader" while the others serve.
    pager: |
      After a pause of at most one election, some clients work and others do not. Those of a member that is cut off get "etcdserver: request
      timed out", and later "etcdserver: no leader". On K3s, kubectl hangs against that server. If whole nodes are cut off, they become NotReady
      after 40 s to 55 s; five minutes later their pods start again in the larger group, while the old ones still run.

      For about one election timeout, two members can say that they lead, in two terms. Only the one with the higher term can commit. A link
      that fails in one direction looks healthy from one side.
    first:
      - do: Run all steps from a server of each side. Each side sees only itself, and only one can be right.
      - etcd-members
      - etcd-links
      - do: Look for a packet filter that blocks port 2380. Compare it with a healthy server.
        where: member
        run: nft list ruleset | grep -nE '2380|drop|reject' | head -n 20
        shows: Kubernetes writes many rules of its own. Look for rules with 2380 or the address of a peer.
      - do: |
          If only one direction fails, run `tcpdump -ni any 'tcp port 2380'` on both servers at the same time. Packets that one sends and the
          other does not receive are lost in between. Check the reverse-path filter.
        where: each
        run: cat /proc/sys/net/ipv4/conf/all/rp_filter
        shows: "`1` drops packets that arrive on another interface than the answer would use."
    decide:
      - see: One side has a leader and more than half of all voters.
        is: The majority. It is the cluster.
        do: Leave it alone. Send all clients there.
      - see: One member or group knows no leader, or has a lower term.
        is: It is cut off, or does not hear the leader. It can commit nothing.
        do: Repair the network. Never reset this side while the other may be alive.
      - see: One member has no leader, and the term rises every second or two.
        is: A one-way link without pre-vote, the default before etcd 3.5. Each message that gets through topples the leader.
        do: Stop that member until the network works. Then turn on `--pre-vote`.
      - see: Neither side has a leader, and the number of voters is even.
        is: Half of an even number is no majority.
        do: Repair the network. Then run an odd number of voters.
      - etcd-hangs
      - etcd-no-quorum
    mitigate:
      - do: |
          Take the smaller side out of load balancers and DNS. Before you force-delete pods of cut-off nodes, switch these nodes off or take
          away their storage. Otherwise a pod of a StatefulSet can run twice.
      - do: If the repair takes long, stop the member that is cut off, so that its clients go to the others. Do not restart the majority.
        where: member
        change: |
          ! is_serving "$(this_server)" || refuse "this member reaches the quorum"
          {etcd-halt}
      - do: Start it again when the network works.
        where: member
        change: "{etcd-start}"
    verify: [etcd-healthy, etcd-links]
    after: |
      Usual causes: a firewall rule from a package or a person, a security group, a route, a switch port, a changed address. Alert on
      `etcd_server_has_leader == 0` for each member, not for the cluster.

      Reads that need no quorum (`etcdctl get --consistency=s`, and lists of the Kubernetes API with `resourceVersion=0`) came from the past on
      the smaller side. Check what was decided with them.

      `--force-new-cluster` and `--cluster-reset` on the smaller side create a second cluster with other writes, and nothing can merge the two.
      They are right only if the larger side is lost for good.
  etcd-slow-writes:
    incident: etcd writes are slow
    notice: Writes take longer, evenly or now and then. No member is down; the leader may change again and again.
    pager: |
      On a lossy link, writes are slow and uneven: most take milliseconds, some 200 ms or more. etcd logs "apply request took too long" and
      "leader failed to send out heartbeat on time", and the leader may change again and again.

      On a long link, every write and every linearizable read takes longer by a fixed time, and twice that through a follower. Nothing fails,
      and processors and disks are idle. In Kubernetes, rollouts and controllers that start are slow.
    first:
      - etcd-members
      - do: How long is a round trip to each peer?
        where: member
        run: "ss -tin 'sport = :2380 or dport = :2380' | grep -oE ' rtt:[0-9.]+' | sort -t : -k 2 -rn | head -n 5"
        shows: "`rtt` is in milliseconds, the longest first. Compare the members: the slow one is slow to all others."
      - do: Which connections send packets again?
        where: member
        run: "ss -tin 'sport = :2380 or dport = :2380' | grep -oE 'retrans:[0-9]+/[0-9]+' | sort | uniq -c"
        shows: "`retrans` counts packets that are being sent again, and all since the start. On a healthy link it is absent."
      - do: Does the network card count errors?
        where: member
        run: cat /proc/net/dev
        shows: Look at `errs` and `drop`. Run it twice. What counts is whether they rise.
      - do: Or is it the disk? Compare the servers.
        where: each
        run: "{etcd-metrics} | grep -E '^etcd_disk_wal_fsync_duration_seconds_(sum|count)'"
        shows: The sum divided by the count is the average time of a write to the disk. Above 0.01 s is too slow for etcd.
    decide:
      - see: Retransmissions rise to all peers of one member.
        is: The link of that member loses packets.
        do: Move the leadership away from it. Then repair cable, port, Wi-Fi or overlay network.
      - see: The leader is far from both others. These are close to each other.
        is: The leadership is in the wrong place.
        do: Move it to a member that is close to another one. A write then waits only for the closer one.
      - see: All round trips have grown.
        is: The route has changed, or a link is congested.
        do: Repair the network. etcd needs no change.
      - see: Round trips are short, and the disk takes 10 ms or more.
        is: A slow disk. It looks the same in etcd's log.
        do: Move the leadership away. Find what else uses that disk.
      - see: Small requests work, and large ones hang.
        is: A wrong MTU.
        do: Compare the MTU of the interfaces and of the overlay network.
    mitigate:
      - do: Move the leadership to a member with a good link and a fast disk.
        change: "{etcd-move-leader}"
    verify: [etcd-healthy]
    after: |
      Watch `etcd_network_peer_round_trip_time_seconds` and `etcd_server_leader_changes_seen_total` for an hour.

      If a distance stays, set `--heartbeat-interval` to about one round trip and `--election-timeout` to ten, equal on all members. With
      etcd's defaults (100 ms and 1000 ms), round trips of several hundred milliseconds cause elections. Longer timers also make each real
      failover longer.
  etcd-quorum-loss:
    incident: etcd quorum lost
    notice: Nothing can be changed through any server; kubectl times out. Pods keep running.
    pager: |
      Nothing can be changed through the Kubernetes API, and soon nothing can be read: "etcdserver: no leader", "request timed out", "context
      deadline exceeded" or "connection refused". A server that is left may answer from its cache, so that dashboards look healthy and never
      change. After some seconds K3s restarts there too, and cannot start alone.

      Pods and Services keep running. Nothing is scheduled, replaced or renewed.
    first:
      - do: Count first, by ssh. Does etcd have a leader there? This works without etcdctl, and without a quorum.
        where: each
        run: "{etcd-metrics} | grep -E '^etcd_server_(has_leader|is_leader) '"
        shows: "`has_leader 1` on a majority of the servers: etcd works. `0` or no answer everywhere: the quorum is lost."
      - do: Query each member separately.
        run: etcdctl endpoint status -w table
        shows: |
          Write down `RAFT TERM` and `RAFT INDEX` of each member that answers. The highest term, and among equals the highest index, has the
          newest data. `member list` and `--cluster` need a quorum from etcd 3.5 on.
      - etcd-node
      - do: Is the data still there, also where the member is down?
        where: each
        run: ls -l {etcd-data}/member/wal
        shows: Files that end in `.wal`. An empty or missing folder is lost data.
    decide:
      - see: Enough servers to make a majority still have their data.
        is: A quorum that can come back. No acknowledged write is lost.
        do: Start them, and do nothing else. This is worth hours of waiting for a machine.
      - see: The data of a majority is gone for good.
        is: A permanent loss.
        do: Rebuild the cluster from the member with the newest data. See `k3s-quorum-loss-permanent`.
      - see: All processes run, and none has a leader.
        is: A broken network between all members.
        do: Check port 2380. See `etcd-network-partition`.
      - see: One server refuses connections, and the others serve.
        is: The quorum is there.
        do: See `etcd-member-down`.
      - etcd-no-space
    mitigate:
      - do: Copy the data directory of every member that is down, before anything changes it.
        where: member
        change: "{etcd-copy}"
      - do: Start the members that have their data. The cluster elects by itself as soon as a majority runs.
        where: member
        change: "{etcd-start}"
    verify: [etcd-healthy, etcd-write, etcd-snapshot]
    after: |
      Find what the lost members shared: power, a switch, a disk that filled on all at the same pace, an upgrade. Look at what should have
      happened meanwhile, such as CronJobs and the renewal of certificates.

      On K3s, the node condition `EtcdIsVoter` keeps its last value without a quorum. It means nothing then.
  k3s-server-down:
    incident: K3s server down
    notice: One node is NotReady, and a kubeconfig that names it gets "connection refused".
    pager: |
      kubectl hangs or fails for 5 s to 10 s if the server's etcd led, then works again. If its kubeconfig names the dead server, it keeps
      failing with "connection refused" while the cluster is healthy. If only K3s died, pods run on, also on its node. After 40 s to 55 s the
      node is NotReady, and five minutes later its pods are replaced. Until it is back, a cluster of three tolerates no further loss.
    first:
      - k3s-nodes
      - k3s-servers
      - do: Has the machine booted, and does K3s start at boot?
        where: member
        run: uptime -s; systemctl is-enabled k3s; systemctl is-active k3s
      - k3s-log
    decide:
      - k3s-one-down
      - see: The machine is up, and K3s is `disabled` or `inactive`.
        is: K3s was stopped, or not started at boot.
        do: Enable and start it with the step below.
      - see: K3s starts again and again.
        is: Its etcd member cannot start, or etcd is too slow for it.
        do: Read the log. Check the disk first, then the certificates.
      - see: The machine does not boot, or its etcd database is damaged.
        is: A lost server.
        do: Use its console. If its data is lost, see `etcd-member-replace`.
      - k3s-no-quorum
      - k3s-lease
    mitigate:
      - do: Point kubeconfigs and load balancers at a server that is up.
      - do: Start K3s, also at each boot, if systemd has not done so after 5 s.
        where: member
        change: "{etcd-start}"
    verify: [k3s-healthy]
    after: |
      Use an address that all servers share, such as a load balancer or a virtual IP, in every kubeconfig.

      Reboot one server at a time. Drain it before (`kubectl drain NODE --ignore-daemonsets --delete-emptydir-data`), uncordon it afterwards, and
      continue only when all etcd members have caught up.
  k3s-lease-failover:
    incident: Kubernetes scheduler or controllers stand still
    notice: New pods stay Pending, or a Deployment does not change, for 13 s to 24 s, while the API answers.
    pager: |
      New pods stay Pending without an event; or a Deployment that was changed creates no pods, and a deleted pod is not replaced. This lasts
      13 s to 24 s, while the API answers within milliseconds. Rollouts and Jobs stand still, and then catch up. It takes up to 10 s longer if
      the same server led etcd.
    first:
      - k3s-leases
      - do: Which pods wait?
        run: kubectl get pods -A --field-selector=status.phase=Pending
      - do: Has the controller seen the change?
        run: kubectl get deployments -A -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name,GENERATION:.metadata.generation,OBSERVED:.status.observedGeneration
        shows: As long as the last two differ, no controller has seen the change.
    decide:
      - k3s-lease
      - see: Pending pods have an event such as "Insufficient cpu".
        is: The scheduler works, and finds no node.
        do: Free resources or add a node.
      - see: "`OBSERVED` has caught up, and pods are missing."
        is: The controllers work. Something refuses the pods.
        do: Read the events of the ReplicaSet. Quotas and admission webhooks are the usual reasons.
      - see: The leases change their holders again and again.
        is: A server cannot renew within 10 s, because its etcd is slow.
        do: Check the disk of that server.
      - k3s-no-quorum
    mitigate:
      - do: |
          Wait. Another server takes the lease 15 s after its last renewal, and finds everything that was requested meanwhile. Do not delete
          the lease, because a slow holder would act next to the new one.
    verify:
      - k3s-leases
      - do: No pod is Pending.
        run: kubectl get pods -A --field-selector=status.phase=Pending
    after: |
      If 24 s are too long for a workload, run more replicas, so that nothing must be replaced at once. Shorter leases are no solution. They
      change hands whenever a disk is slow for a moment.
  postgres-split-brain:
    incident: PostgreSQL split brain
    notice: Two servers accept writes. Rows that one client wrote are missing for another.
    pager: |
      No alert, unless one counts primaries. Some clients write to one server and some to the other, and each gets its acknowledgement. Rows that
      one client wrote are missing for another. Monitoring that only asks whether there is a primary reports success.

      It can also begin minutes after a failover that went well. The old primary was never dead: its virtual machine was suspended, or its disk
      hung. It woke, executed what was waiting in its sockets, and acknowledged it on the old timeline.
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
        shows: The server with most clients usually has the writes that matter. Connection pools keep old connections, and look for no other primary.
      - do: Did the old primary's machine stand still?
        where: primary
        run: "{postgres-log}"
        shows: A gap between two times in the log is the pause.
    decide:
      - see: Two servers answer `f` to `pg_is_in_recovery()`, with one system identifier.
        is: A split brain.
        do: Choose the winner, usually the one with most clients. Follow the steps below at once.
      - see: Both are primaries, and `system_identifier` differs.
        is: Two different clusters. Somebody's address or DNS name is wrong.
        do: Correct the address. Rewind nothing.
      - see: The server with the lower timeline has a gap in its log.
        is: An old primary that resumed.
        do: It is the loser. Each second of it adds rows that will be lost.
      - see: Most clients never left the server with the lower timeline.
        is: The promotion was the mistake.
        do: Keep that server. The promoted one loses.
      - see: One server is the primary, and writes are missing.
        is: A failover lost what the standby had not received.
        do: See `postgres-failover`, section After.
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
      Promote only when the old primary is off for certain (power, hypervisor, or a block in the network), or let a watchdog on its server stop it
      when it loses its lease. A longer timeout before the failover makes this rarer, and never impossible.
  postgres-isolation-levels:
    incident: Data breaks a rule that each transaction checks
    notice: A counter is too low, a balance is negative, or a seat is booked twice. No transaction failed.
    pager: |
      Nothing. Somebody finds data that the application should never have written. It happens under load, on popular rows, and no test with one
      client repeats it.
    first:
      - do: Which isolation level do transactions get?
        where: primary
        run: |
          {psql} -c "SHOW default_transaction_isolation" \
            -c "SELECT setrole::regrole, setconfig FROM pg_db_role_setting WHERE setconfig::text LIKE '%isolation%'"
        shows: "`read committed`, unless somebody changed it. An application can also choose a level in each `BEGIN`."
      - do: Are transactions aborted?
        where: primary
        run: '{psql} -c "SELECT datname, xact_commit, xact_rollback, deadlocks FROM pg_stat_database WHERE xact_commit > 0"'
        shows: Under the stricter levels, conflicts raise `xact_rollback`. Under `read committed` they leave no trace.
    decide:
      - see: One row lacks some of its updates. The code reads it, computes, and writes it back.
        is: A lost update.
        do: Compute in the statement (`SET n = n + 1`), or read with `FOR UPDATE`.
      - see: Each row looks right, but a rule over several rows is broken.
        is: Write skew. `REPEATABLE READ` does not prevent it.
        do: Use `SERIALIZABLE`, or lock all rows that the rule reads.
      - see: Two rows exist where the code checked that there was none.
        is: Write skew on a row that did not exist, which no row lock can prevent.
        do: Add a unique index or an exclusion constraint.
    mitigate:
      - do: Repair the data first, because a new constraint fails on rows that break it.
      - do: |
          Add `FOR UPDATE` to the reads of the affected transactions. It needs no retries. Change the level only after the application retries
          whole transactions on SQLSTATE 40001, or the anomaly becomes an outage.
    verify:
      - do: The new locks cause no deadlocks.
        where: primary
        run: '{psql} -c "SELECT sum(deadlocks) AS deadlocks FROM pg_stat_database"'
        shows: The number does not rise. If it does, lock rows in one order, with `ORDER BY`.
    after: Write each rule as a constraint where PostgreSQL can express it. Test the others with two clients at once.
  raft-election-fails:
    incident: Your Raft has no leader, or two
    notice: Your own Raft elects nobody, elects again and again, or has two leaders in one term.
    pager: Requests are refused with "no leader", the term rises without a failure, or two nodes send heartbeats with the same term.
    first:
      - do: From each node's log, list every change of its term, its role and its vote, with the time. Find the first term that went wrong.
      - do: For that term, note who asked for votes, who granted one to whom, and whether a voter started again in between.
    decide:
      - see: The term rises, and nobody wins.
        is: The votes split, or no majority is connected.
        do: Draw a new random timeout for each election, from a range that is several round trips wide.
      - see: The leader is gone, and the term stays.
        is: No election timer runs, or a message of an old term resets it.
        do: Reset the timer only for the current leader's message, for a vote that you grant, and for your own candidacy.
      - see: Elections while nothing has failed.
        is: Heartbeats are too rare, or wait for one slow peer.
        do: Send them at a tenth of the shortest election timeout, to each peer independently.
      - see: Two leaders in one term.
        is: A node voted twice, or a candidate counted too few votes, or those of an earlier term.
        do: Grant one vote in each term. Count distinct voters of the current term, and need more than half of all nodes.
      - see: A lower term, or a second vote, after a restart.
        is: The term or the vote was only in memory.
        do: Write both to disk before the message that depends on them leaves.
    mitigate:
      - do: With two leaders in one term, stop the clients first. Each leader may have acknowledged other writes at the same index.
      - do: Change the one rule that the table names. Compare it with Figure 2 of the Raft paper (Ongaro and Ousterhout, 2014).
    verify:
      - do: Repeat the failure several times. Each time one leader follows, in a higher term, and it stays while nothing fails.
    after: A node that was cut off returns with a higher term, and deposes a healthy leader. Pre-vote prevents that.
  registers-not-linearizable:
    incident: Your key-value store returns old values
    notice: Your own replicated store returns a value that was overwritten, or loses an acknowledged write.
    pager: A client reads an older value than one that was acknowledged before its read began. Often the leader has just changed.
    first:
      - do: Find the first wrong read, the node that answered it, and the last write to that key which was acknowledged before it.
      - do: Look up the term and the role of that node at that time, and whether it had started again.
    decide:
      - see: The node took itself for the leader, while another led in a higher term.
        is: It answers reads from its own state, without asking a majority.
        do: Put reads through the log, or confirm the leadership with a majority before each answer.
      - see: A follower answered.
        is: It had not applied the write yet.
        do: Forward the request to the leader, or refuse it.
      - see: The write is gone after a change of the leader.
        is: It was acknowledged before a majority had it, or a node with a shorter log was elected.
        do: Answer only after the commit. Vote only for a candidate whose log is at least as new as your own.
      - see: The write is gone after a restart.
        is: The log was only in memory.
        do: Write each entry to disk before you confirm it.
    mitigate:
      - do: Stop the node that gave the wrong answer, and keep its folder and its log.
      - do: Change the one rule that the table names. Refuse a request only if it can never take effect; otherwise its outcome is unknown.
    verify:
      - do: Repeat the failure several times under reads and writes, and check each history for linearizability.
    after: Reads through the log cost as much as writes. A read index saves the disk write, and keeps the round trip to a majority.
  gossip-diverges:
    incident: Your nodes do not converge
    notice: After a partition has ended, your own nodes still hold different sets or sums.
    pager: An element that one node acknowledged is missing on another, or the nodes report different sums, long after the last request.
    first:
      - do: Read the state of every node twice, some seconds apart. Does the difference shrink?
      - do: Take one missing element. Find the node that acknowledged it, and each message in which that node sent it.
    decide:
      - see: It was sent once, during the failure.
        is: That message was lost, and nothing repeats it.
        do: Resend until the peer confirms it, or exchange the whole state at intervals.
      - see: It is missing only behind a link that failed in one direction.
        is: The sender took any message of the peer for a confirmation.
        do: Count an element as delivered only when the peer names it.
      - see: The sum is too high.
        is: A repeated message was added twice.
        do: Keep one count for each node, and merge by the maximum of each.
      - see: The sum is too low, or an element disappeared.
        is: A received state replaced the node's own.
        do: Merge instead. The result must not depend on order or repetition.
    mitigate:
      - do: Restart no node that keeps its state only in memory. It may have the only copy of an element.
      - do: Merge the states of all nodes, and give each node the result.
    verify:
      - do: Repeat the partition under requests. Some seconds after the last request, every node returns the same, with all acknowledged elements.
    after: Count the messages for each request. To send the whole state is simple, and grows with the state; to send differences needs confirmations.
  concurrent-write-lost:
    incident: Acknowledged writes vanish in a leaderless store
    notice: A store without a leader acknowledged a write, and later has another value. No client saw an error.
    pager: |
      Usually nothing. Users miss a change, or find an item again that they had removed. Before that, the network was partitioned, two
      clients wrote one key at the same time, or a clock was wrong.
    first:
      - do: Read the key from each replica separately, with the timestamp or the version of each value.
      - do: Compare the clocks of all machines that stamp writes. With some stores, those are the clients.
      - do: From the clients' logs, find out whether the later writer had read the earlier value.
    decide:
      - see: The lost write began after the surviving one was acknowledged, and has the lower timestamp.
        is: A clock that is ahead stamped the surviving write.
        do: Correct that clock. Until its stamps lie in the past, each new write to those keys loses.
      - see: Neither writer had read the other's value.
        is: The writes were concurrent, and last-write-wins dropped one.
        do: Keep both as siblings, or let only one client write that key.
      - see: The value is a collection, and has the changes of only one side.
        is: Each client wrote the whole collection back.
        do: Store one entry for each element, or use a set that merges, such as an OR-set.
      - see: One replica still has the write, with the highest version.
        is: Nothing is lost. The read asked too few replicas.
        do: Read from all replicas. See `dynamo-quorums`.
    mitigate:
      - do: Save the value of each replica before any repair runs. A repair, also that of a read, overwrites the losing value for good.
      - do: Repeat the lost writes from the clients' logs, each after a new read of its key.
    verify:
      - do: Write a test key through each node in turn, and read it from all replicas after each write. Every read returns the last value.
    after: Alert on the offset of each clock. Correct clocks do not help concurrent writes, so choose a merge rule for each kind of value.
