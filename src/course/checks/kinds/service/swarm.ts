/** Asks a manager for the services and nodes of its swarm. */
import { msg } from "../../../../shared/i18n/message";
import type { SwarmNode, SwarmService } from "../../../../machine/docker/docker";
import type { CheckContext } from "../../check";
import { noQuorum, swarmNodes } from "../../inspect/swarm-nodes";
import { transient, type Problem } from "../../within";
import { fail } from "./failures";

export interface Swarm {
    services: readonly SwarmService[];
    nodes: readonly SwarmNode[];
}

/** `needed`: false if the check is for something that must be gone, which it is where there is no swarm. */
export async function swarmOf(context: CheckContext, needed: boolean): Promise<Swarm | Problem> {
    const { swarm } = context.docker;
    const role = await context.memo("swarm", () => swarm.role(context.signal));
    if (role === "worker")
        return fail("service.not-a-manager", {
            message: msg(
                "This machine is a swarm worker, and only managers can list the services. Run the commands on a manager.",
            ),
            expected: msg("a manager"),
            found: msg("a worker"),
        });
    if (role === "none")
        return needed
            ? fail("service.no-swarm", {
                  message: msg(
                      "This machine is not part of a swarm, so it has no services. Make it the manager of a new swarm with `docker swarm init`.",
                  ),
                  expected: msg("a manager of a swarm"),
                  found: msg("no swarm"),
              })
            : { services: [], nodes: [] };
    const answer = await swarmNodes(context);
    if ("refusal" in answer) return transient(fail("service.no-quorum", noQuorum(answer.refusal)));
    return { services: await swarm.services(context.signal), nodes: answer.nodes };
}
