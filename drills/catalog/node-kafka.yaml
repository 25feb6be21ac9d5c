# yaml-language-server: $schema=drill.schema.json
title: Your log of messages meets retries
believes: No acknowledged message is lost or skipped, and each offset has one message. A send that is repeated after a time-out may be there twice.
teaches: [delivery-semantics, replication, own-program]
store: nodes
workload: {kind: kafka, clients: 10, rate: 60/s, deadline: 1s}
timeline:
  - steady: 5s
  - inject: {fault: pause, target: first, for: 3s} # its clients time out and send again; it then gets every copy
  - steady: 6s
decision: own-program
runbook:
  incident: Your log loses or repeats messages
  notice: A consumer of your own log misses a message that was acknowledged, or gets one twice.
  pager: Two consumers disagree about a log, or an event had no effect or a double one.
  first:
    - do: Poll the whole log from each node. Compare it with the offsets that the producers were told.
  decide:
    - see: Two producers were told the same offset.
      is: Two nodes counted by themselves, or overwrote one counter.
      do: Take each offset with a compare-and-set, or let one node own the key.
    - see: The message is there now, but a consumer went past it.
      is: A later offset was stored first.
      do: End a poll at the first offset that is given out and not yet stored.
    - see: One message has two offsets.
      is: Its producer got no answer, and sent it again.
      do: Give each message an id. Answer a known id with its first offset, or let the consumers drop it.
  mitigate:
    - do: Set the consumers back to before the first difference, if they can process a message twice.
  verify:
    - do: Pause a node under requests. Afterwards each node returns every acknowledged message at its offset.
  after: A producer cannot tell a lost request from a lost answer. Exactly once is a retry together with the removal of duplicates.
