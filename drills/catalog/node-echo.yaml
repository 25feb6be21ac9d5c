# yaml-language-server: $schema=drill.schema.json
title: Your node answers its first requests
believes: Every request gets its own answer, also when several have waited for a node that was paused.
teaches: [own-program]
store: nodes
workload: {kind: echo, clients: 10, rate: 40/s}
timeline:
  - steady: 2s
  - inject: {fault: pause, target: first, for: 1s} # its next read of stdin has several lines
  - steady: 2s
decision: own-program
runbook:
  incident: Your node does not answer
  notice: A client of your own node waits in vain, or gets the answer to another request.
  pager: Requests time out although the process runs, or a reply has the wrong content.
  first:
    - do: Log each line that the node reads and writes to stderr. Find one request, and look for its reply.
  decide:
    - see: The reply is in the log, and never arrives.
      is: It waits in a buffer, or lacks its line end.
      do: End each message with a newline, and flush.
    - see: It arrives, and the client ignores it.
      is: The client cannot match it with a request.
      do: Swap `src` and `dest`, and copy `msg_id` into `in_reply_to`.
    - see: It has the content of another request.
      is: Two handlers share a variable.
      do: Build each reply from its own request.
  mitigate:
    - do: Handle one request at a time until that works. Then add concurrency, with one lock around stdout.
  verify:
    - do: Send several requests at once. Each gets one reply, with its own content.
  after: Keep reading, writing and the matching of replies in one place. Every later program needs them.
