/** What each code means, for the reference of lessons. The sentence that a student reads is where the check fails. */
import { failer } from "../../outcome";

export const nodeFailures = {
    "node.no-swarm": "The host that is asked is not part of a swarm.",
    "node.not-a-manager": "The host that is asked is a worker, which does not know the nodes.",
    "node.missing": "The swarm has no node of that name.",
    "node.still-there": "The node is listed, but should be gone.",
    "node.wrong-role": "It is a worker and should be a manager, or the reverse.",
    "node.wrong-state": "It is down and should be ready, or the reverse.",
    "node.wrong-availability": "It has another availability.",
    "node.wrong-label": "A label is not set, or has another value.",
    "node.wrong-count": "The swarm has more or fewer ready nodes or managers.",
    "node.no-quorum": "The swarm has no leader.",
    "node.has-quorum": "The swarm has a leader, but should have lost it.",
};

export const fail = failer(nodeFailures);
