# yaml-language-server: $schema=drill.schema.json
title: Your logical clock meets late messages
believes: Each node's clock grows, and is later than all that the node has received, in whatever order messages arrive.
teaches: [distributed-time, happens-before, own-program]
store: nodes
workload: {kind: clock}
timeline:
  - steady: 2s
  - inject: {fault: {delay: {to: peers, latency: 300ms, jitter: 300ms}}, target: minority, for: 4s}
  # The paused node falls behind, and catches up only by the clocks that it receives.
  - inject: {fault: pause, target: first, for: 2s}
  - steady: 3s
decision: own-program
runbook:
  incident: Your logical clock puts an effect before its cause
  notice: Sorted by your own logical clock, a reply comes before its request.
  pager: A message has a clock that is no later than one which its sender had received, or had sent before.
  first:
    - do: Take the first such message. From its sender's log, list the clocks that the node received and sent just before it.
  decide:
    - see: Two messages of one node have the same clock.
      is: The clock does not tick at each event, or two threads read it at once.
      do: Add one before each event, and stamp and send under the same lock.
    - see: The clock grows, but stays below one that the node has received.
      is: The node ignores the clocks of others.
      do: On each message, set the clock to the larger of both, plus one. For a vector, take the maximum of each entry.
    - see: The clock goes back after a late message.
      is: The received clock replaces the node's own.
      do: Take the maximum instead.
  mitigate:
    - do: Change the one rule that the table names. Events that were stamped before keep their wrong order, so do not merge data by it.
  verify:
    - do: Delay and reorder the messages, and pause one node. Each reply has a later clock than its request.
  after: A lower Lamport time does not show that an event happened before another. To tell concurrent events apart, use a vector.
