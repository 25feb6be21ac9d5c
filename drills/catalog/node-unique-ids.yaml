# yaml-language-server: $schema=drill.schema.json
title: Your ids meet a partition and a restart
believes: No id is given out twice, and every node answers, although the cluster is split and a node is killed.
teaches: [network-partition, own-program]
store: nodes
workload: {kind: unique-ids, clients: 10, rate: 200/s}
timeline:
  - steady: 2s
  - inject: {fault: {cut: {from: rest}}, target: minority, for: 7s} # longer than a client waits
  - inject: {fault: kill, target: first, for: 1s}
  - await: {redundancy: full, within: 20s}
  - steady: 3s
decision: own-program
runbook:
  incident: Your nodes give out an id twice
  notice: Two records have the same id, or a node gives out none while it is cut off.
  pager: An insert fails on a duplicate key, or one record replaces another.
  first:
    - do: Find both replies with that id. Which nodes sent them, and when did each process start?
  decide:
    - see: Two nodes sent it.
      is: Each counts by itself.
      do: Make the node's name a part of the id.
    - see: One node sent it before and after a restart.
      is: Its counter was only in memory.
      do: Reserve ranges in a file before you use them, or add a random number for each process.
    - see: One process sent it twice.
      is: Two requests read the same counter or the same time.
      do: Increment under a lock.
    - see: No id repeats, but requests wait during a partition.
      is: The node asks another one.
      do: Divide the ids between the nodes beforehand.
  mitigate:
    - do: Give new ids a new prefix. Then find the records that share an id, and separate them.
  verify:
    - do: Cut a node off and restart it, under requests. It answers whenever it runs, and no id repeats.
  after: An id from a clock repeats when the clock is set back. Decide what your node does then.
