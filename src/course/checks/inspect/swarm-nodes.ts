/** The nodes of a swarm, which a manager lists only while the swarm has a leader. */
import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import type { SwarmNode } from "../../../machine/docker/docker";
import type { CheckContext } from "../check";
import type { Failure } from "../outcome";

/** A manager that has not yet noticed the loss of the leader runs into its own time limit instead. */
const leaderless = /does not have a leader|no elected cluster leader|DeadlineExceeded|deadline exceeded/i;

/** The leader went away while the manager was passing the question on to it. */
const interrupted = /code = Unavailable/;

/** Without nodes: the engine's `refusal`; `leaderless` is false while it is too early to tell. */
export async function swarmNodes(
    context: CheckContext,
): Promise<{ nodes: SwarmNode[] } | { refusal: string; leaderless: boolean }> {
    try {
        return { nodes: await context.docker.swarm.nodes(context.signal) };
    } catch (thrown) {
        if (!(thrown instanceof DrydockError) || thrown.code !== "docker.refused") throw thrown;
        const { message } = thrown;
        if (!leaderless.test(message) && !interrupted.test(message)) throw thrown;
        return { refusal: message, leaderless: leaderless.test(message) };
    }
}

export const noQuorum = (refusal: string): Failure => ({
    message: msg(
        "The swarm has no leader, so its managers cannot report or change anything. More than half of them must be running: start those that are stopped, and give them a moment to elect a leader.",
    ),
    expected: msg("a swarm with a leader"),
    found: msg("no leader"),
    excerpt: refusal,
});
