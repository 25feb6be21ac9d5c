# Decisions that several drills support with figures. The names are part of the drill format: stored runs refer to them.
# Decision records refer to the questions and to the names of the options.
# An option without drills is measured by the drill that refers to the decision. No drill measures an alternative.
# Only runs of one failure are compared. A drill that "failures" does not list is a failure of its own.
decisions:
  etcd-members:
    ask: How many etcd members for {site}?
    trade-off: Each two more members survive one more failure, and every write waits for one more of them.
    options:
      - use: 3 etcd members
        members: 3
        guarantee: Writes continue, and none is lost, while any one member is down.
        drawback: While one member is down for maintenance, any other failure stops all writes.
      - use: 5 etcd members
        members: 5
        guarantee: Writes continue, and none is lost, while any two members are down.
        drawback: Two more servers to run, and every write waits for three disks instead of two.
  etcd-timers:
    ask: Which election timeout for {site}?
    trade-off: A short timeout replaces a dead leader sooner, and takes a slow one for dead more often.
    options:
      - use: an election timeout of 1 s
        timers: stock
        guarantee: An election starts 1 to 2 s after the last heartbeat of the leader.
        drawback: A disk or a network that stalls for a second causes an election although nothing failed.
      - use: an election timeout of 5 s
        timers: k3s
        guarantee: A leader keeps its role through a stall of up to about 5 s.
        drawback: When the leader dies, nothing can be written for 5 to 10 s.
  etcd-space:
    ask: What limits the space of etcd on {site}?
    trade-off: A quota stops the writes of the whole cluster early and in order; a full disk stops members later, by a crash.
    failures:
      - {name: etcd runs out of space, drills: [etcd-quota-full, etcd-disk-full]}
    options:
      - use: a space quota below the size of the disk
        drills: [etcd-quota-full]
        guarantee: At the quota, the members keep running, and still serve reads and deletes.
        drawback: The whole cluster refuses writes until somebody compacts, defragments and disarms the alarm.
      - use: the whole disk
        drills: [etcd-disk-full]
        guarantee: Writes continue for as long as a majority of the members has free space.
        drawback: A member crashes when its disk is full, and all members fill at the same pace.
  k3s-servers:
    ask: How many K3s servers for {site}?
    trade-off: Each two more servers survive one more failure, and cost two more machines with a control plane.
    options:
      - use: 3 K3s servers
        members: 3
        guarantee: The Kubernetes API stays available while any one server is down.
        drawback: During the upgrade of one server, any other failure stops the API.
      - use: 5 K3s servers
        members: 5
        guarantee: The Kubernetes API stays available while any two servers are down.
        drawback: Two more machines run etcd and the control plane, and every write waits for three disks.
  k3s-rebuild:
    ask: What does {site} rebuild etcd from after the majority is lost for good?
    trade-off: The data of a surviving server is newer; a snapshot does not depend on any server.
    options:
      - use: the data of the last server to rebuild etcd
        drills: [k3s-quorum-loss-permanent]
        needs: cluster
        guarantee: Keeps every write that this server had received.
        drawback: Needs a server with intact data, which may lack the last writes of the majority.
      - use: a snapshot to rebuild etcd
        drills: [k3s-snapshot-restore]
        needs: cluster
        rpo: above-zero
        guarantee: Restores a consistent state from the snapshot and the server token, even if no server is left.
        drawback: Discards every write since the snapshot.
  postgres-commit:
    ask: Which synchronous_commit for {site}?
    trade-off: Each higher level keeps an acknowledged commit through more failures, and makes every commit wait longer.
    failures:
      - {name: The primary dies, drills: [postgres-durability, postgres-restore]}
    options:
      - use: synchronous_commit = on
        synchronous-commit: "on"
        guarantee: An acknowledged commit is on the disks of the primary and of the synchronous standby.
        drawback: Every commit waits for the standby's disk, and commits stop while the standby is gone.
      - use: synchronous_commit = remote_apply
        synchronous-commit: remote-apply
        guarantee: An acknowledged commit is on both disks, and a read on the standby sees it.
        drawback: Every commit waits for the standby's replay, and commits stop while the standby is gone.
      - use: synchronous_commit = remote_write
        synchronous-commit: remote-write
        guarantee: An acknowledged commit is on the primary's disk and in the operating system of the standby.
        drawback: A commit can be lost if the primary is lost and the standby's machine crashes too. Commits stop while the standby is gone.
      - use: synchronous_commit = local
        synchronous-commit: local
        rpo: above-zero
        guarantee: An acknowledged commit is on the primary's disk, and no commit waits for a standby.
        drawback: A failover loses the commits that the standby had not received.
      - use: synchronous_commit = off
        synchronous-commit: "off"
        rpo: above-zero
        guarantee: A commit waits for no disk, and the database stays consistent after a crash.
        drawback: Even a crash without a failover loses the newest commits, of up to three times wal_writer_delay.
  postgres-replication:
    ask: How does {site} keep a second copy of its PostgreSQL data?
    trade-off: >-
      The loss of the primary must cost little data (RPO) and little time (RTO), with an effort that one operator can carry. Streaming
      replication gives a complete standby that is promoted in seconds, with nothing but PostgreSQL. Its mode then decides what is given up:
      the last commits when the primary fails (asynchronous), or latency and writes while the standby is down (synchronous).
    failures:
      - {name: The primary dies, drills: [postgres-durability, postgres-restore]}
      - {name: The standby dies, drills: [postgres-replica-rebuild, postgres-sync-standby-lost]}
      - {name: Rows are deleted by mistake, drills: [postgres-pitr]}
    options:
      - use: asynchronous streaming replication
        drills: [postgres-durability, postgres-replica-rebuild]
        synchronous-commit: local
        rpo: above-zero
        guarantee: >-
          The standby is a physical copy of all databases, schema and sequences included, and can be promoted at once. No commit waits for it,
          so its loss stops nothing.
        drawback: >-
          A failover loses the commits that the standby had not received (RPO above 0). A person must fence the old primary and promote, which
          sets the RTO. A mistaken DELETE is copied too, so backups are still needed.
      - use: synchronous streaming replication
        drills: [postgres-durability, postgres-sync-standby-lost]
        synchronous-commit: "on"
        guarantee: The same physical copy, and every acknowledged commit is on both disks, so a failover loses none (RPO 0).
        drawback: >-
          Every commit waits for the standby. With two servers, commits stop while the standby is down, also for its maintenance. A person
          must still fence and promote.
      - use: backups alone
        drills: [postgres-restore, postgres-pitr]
        rpo: above-zero
        guarantee: Needs no second server. With archived WAL, it restores any earlier moment, also the one before a mistaken DELETE.
        drawback: The RPO is the age of the last archived WAL or dump, and the RTO is the time of a whole restore onto a working machine.
    alternatives:
      - use: logical replication
        rpo: above-zero
        guarantee: Copies the row changes of chosen tables, also to another major version, and the subscriber stays writable.
        drawback: Changes of the schema and the state of sequences are not streamed, so the subscriber cannot take over without preparation.
      - use: Patroni
        guarantee: Streaming replication with automatic failover. A leader lock in etcd or Kubernetes permits one primary at a time.
        drawback: >-
          One more system to operate, and a consensus store of three members on which writes then depend. Its default mode is asynchronous, and
          can lose commits too.
  postgres-standby:
    ask: Which kind of standby for {site}?
    trade-off: >-
      An asynchronous standby gives up the last commits when the primary fails; a synchronous one gives up writes when the standby fails.
      The decision postgres-replication measures both under both failures.
    failures:
      - {name: The primary dies, drills: [postgres-failover]}
      - {name: The standby dies, drills: [postgres-sync-standby-lost]}
      - {name: The standby is slow, drills: [postgres-slow-standby]}
    options:
      - use: an asynchronous standby
        drills: [postgres-failover]
        rpo: above-zero
        guarantee: No commit waits for the standby, so its loss stops nothing.
        drawback: A failover loses the commits that the standby had not received.
      - use: a synchronous standby
        drills: [postgres-sync-standby-lost, postgres-slow-standby]
        guarantee: Every acknowledged commit is on both servers, so a failover loses none.
        drawback: Every commit waits for the standby, and commits stop while it is gone.
  postgres-servers:
    ask: How many PostgreSQL servers for {site}?
    trade-off: A third server keeps a standby after one failure, and costs a third machine with all data.
    options:
      - use: 2 PostgreSQL servers
        members: 2
        guarantee: A standby can take over when the primary fails.
        drawback: After any failure there is no standby until the server is rebuilt, and synchronous commits stop.
      - use: 3 PostgreSQL servers
        members: 3
        guarantee: A standby is left after one failure, so synchronous commits to any one standby continue.
        drawback: A third copy to run, and a failover must choose the standby with the newest WAL and repoint the other.
  postgres-fencing:
    ask: Must the old primary of {site} be off before a promotion?
    trade-off: Fencing rules out a split brain, and delays the promotion until the old primary is proven to be off.
    options:
      - use: a promotion only after the old primary is off
        drills: [postgres-failover]
        guarantee: At most one server accepts writes at any time.
        drawback: Writes stay down until somebody can reach the old primary or cut its power.
      - use: a promotion without fencing
        drills: [postgres-split-brain, postgres-zombie-primary, k3s-node-partition]
        rpo: above-zero
        guarantee: Writes resume without access to the old primary.
        drawback: If the old primary still runs, both accept writes, and those of one side must be discarded or merged by hand.
  postgres-manager:
    ask: Who promotes a standby on {site}?
    trade-off: A manager promotes without waiting for a person, and is one more system that can fail or decide wrongly.
    failures:
      - {name: A planned switchover, drills: [postgres-switchover, patroni-switchover, cnpg-switchover]}
    options:
      - use: a promotion by hand
        drills: [postgres-switchover]
        guarantee: No promotion happens unless a person has looked at both servers.
        drawback: After a failure, writes stay down until that person acts.
      - use: Patroni
        drills: [patroni-switchover]
        needs: cluster
        guarantee: Fails over automatically. A leader lock in etcd or Kubernetes permits one primary at a time.
        drawback: Needs a consensus store; by default the primary steps down when it cannot reach that store.
      - use: CloudNativePG
        drills: [cnpg-switchover]
        needs: cluster
        guarantee: Fails over automatically, and moves the Kubernetes service to the new primary.
        drawback: Runs only in Kubernetes; no failover happens while the API or the operator is down.
  postgres-place:
    ask: Where does the PostgreSQL of {site} run?
    trade-off: Servers of its own keep the database apart from the cluster's failures; pods share the cluster's machines and tools.
    options:
      - use: servers of their own for PostgreSQL
        drills: [postgres-failover]
        guarantee: The database keeps running when the Kubernetes cluster fails.
        drawback: More machines, which are installed and upgraded apart from the cluster.
      - use: pods for PostgreSQL
        drills: [k3s-node-loss]
        needs: cluster
        guarantee: Needs no other machines, and is deployed like every other workload.
        drawback: The loss of one node can take the primary and an etcd member at once.
  own-program:
    ask: Is the program fit to be used as it is?
    options:
      - use: the program as it is
        guarantee: Only what the checks have seen under the faults of this drill.
        drawback: One run tries one order of events. A rare bug can pass many runs.
