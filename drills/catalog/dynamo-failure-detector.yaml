# yaml-language-server: $schema=drill.schema.json
title: A slow link is taken for a failure
believes: A fixed time-out suspects a node behind a slow link. A phi accrual detector does not, and needs longer to suspect a dead one.
teaches: [failure-detection, gossip, mistakes]
store: nodes
workload: {kind: failure-detector, clients: 5, rate: 100/s}
timeline:
  - steady: 3s
  - inject: {fault: {delay: {to: peers, latency: 250ms, jitter: 250ms}}, target: minority, for: 4s}
  - inject: {fault: {delay: {to: peers, latency: 400ms, jitter: 400ms}}, target: minority, for: 15s}
  - inject: {fault: kill, target: first, for: 4s}
  - steady: 3s
decision:
  ask: How do the nodes of {site} decide that a peer has failed?
  trade-off: Nobody can tell a slow node from a dead one. A detector that suspects sooner is wrong more often.
  options:
    - use: a fixed time-out
      variant: timeout
      guarantee: A dead node is suspected within a known time.
      drawback: Each delay above that time is taken for a failure.
    - use: phi accrual
      variant: phi
      guarantee: The time that it waits follows the intervals that it has seen on each link.
      drawback: After a slow period, it needs longer to suspect a dead node. A sudden delay still misleads it.
runbook:
  incident: Nodes that run are marked as down
  notice: Nodes are reported as down and up again, although none has restarted.
  pager: A node's state changes several times a minute. Its peers disagree about it, and its process has been running all the time.
  first:
    - do: Check since when the process of that node has been running, and look for gaps in its log.
    - do: Measure the round trip to it from a peer that suspects it, for a minute. Compare the longest, not the mean, with the time-out.
  decide:
    - see: Some round trips come near the time-out, or packets are lost.
      is: The link is slow.
      do: Lengthen the time-out, as below, and then repair the link.
    - see: The link is fast, and the node's log has gaps.
      is: The process is paused by garbage collection, swapping or a limit on its processor time.
      do: Take load off that node.
    - see: One node suspects all others, and only that one.
      is: That node is the slow one.
      do: Look at it, and not at those that it suspects.
    - see: The process has restarted.
      is: The suspicion is right.
      do: Read why it ended.
  mitigate:
    - do: Turn off what follows a suspicion automatically, such as moving data or a failover. It adds load to the slow link.
    - do: Raise the time-out, or the threshold of phi, above the longest silence that you measured. A real failure is then found that much later.
  verify:
    - do: No node is suspected for ten minutes. Then stop one, and note how long its peers need to suspect it.
  after: Record the intervals between heartbeats, and choose the time-out from their tail. Act on a suspicion only if several nodes share it.
