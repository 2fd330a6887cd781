safety:
  term: safety
  definition: "A guarantee that something bad never happens, such as two leaders in one term. Once it's broken, nothing that happens later can mend it."
liveness:
  term: liveness
  definition: "A guarantee that something good eventually happens, such as a message being delivered. It usually depends on an assumption, for example that the network recovers."
commit-index:
  term: commit index
  definition: "The position of the last entry in a [replicated log](glossary:replicated-log) that a node knows to be committed. The node applies entries only up to there."
gossip-fanout:
  term: fan-out (gossip)
  definition: "The number of peers that a node contacts in each round of [gossip](glossary:gossip)."
rpc:
  term: remote procedure call (RPC)
  definition: "A call of a function on another [node](glossary:node), made by sending a request and waiting for a response. Unlike a local call, it can end without the caller knowing whether it was executed."
idempotency-key:
  term: idempotency key
  definition: "A unique ID that a client sends with every attempt at one operation, so that the server can recognise a retry and return the original result."
two-generals:
  term: two generals problem
  definition: "The impossibility of guaranteeing that two parties both act, or both don't, when any message between them can be lost."
system-model:
  term: system model
  definition: "The assumptions that a distributed algorithm makes about the network, the ways in which nodes fail, and timing."
two-phase-commit:
  term: two-phase commit (2PC)
  definition: "A protocol that makes a transaction atomic across servers. A coordinator first collects every participant's promise that it can commit, and then tells them all its decision."
saga:
  term: saga
  definition: "A sequence of local transactions that each commit at once. If one fails, compensating transactions undo the earlier ones."
