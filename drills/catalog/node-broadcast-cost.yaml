# yaml-language-server: $schema=drill.schema.json
title: Your broadcast on 25 nodes with slow links
believes: With 100 ms on each link, every element is everywhere within 2 s, for fewer than 30 messages a request.
teaches: [gossip, eventual-consistency, own-program]
store: nodes
# These limits admit the solutions of both challenges 3d and 3e of Gossip Glomers.
workload: {kind: broadcast-cost, nodes: 25, clients: 25, rate: 100/s, messages: 30, median: 1s, longest: 2s}
timeline:
  - steady: 2s
  - inject: {fault: {delay: {to: peers, latency: 100ms}}, target: every, for: 15s}
  - steady: 2s
decision: own-program
runbook:
  incident: Your gossip is slow or costly
  notice: Your own nodes agree in the end, but late, or with far more messages than requests.
  pager: Reads miss recent elements for seconds, or the traffic between the nodes grows faster than the cluster.
  first:
    - do: Follow one element. Count the hops to the last node, and the messages that carry or confirm it.
  decide:
    - see: Most nodes get it several times.
      is: The links form cycles, and each carries every element.
      do: Send along a tree, and never back to the sender.
    - see: Each message has one element.
      is: Each element then costs at least one message for each other node.
      do: Collect elements for a short time, and send them together.
    - see: It takes many hops. A grid of 25 nodes has up to eight.
      is: Each hop adds the delay of a link, and the wait for a batch.
      do: Give each node more neighbours, in a flat tree or a star.
  mitigate:
    - do: Resend only after more than one round trip. An earlier copy repeats what is still under way.
  verify:
    - do: Measure messages and time together, because a longer wait trades one for the other.
  after: A tree has no second path. Test it under a partition too.
