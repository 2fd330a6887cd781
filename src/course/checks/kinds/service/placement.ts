/** On which nodes the tasks of a service run. */
import { list, msg, sentences } from "../../../../shared/i18n/message";
import type { SwarmNode, SwarmService, SwarmTask } from "../../../../machine/docker/docker";
import { transient, type Problem } from "../../within";
import { fail } from "./failures";
import { isUpdating } from "./settings";
import type { ServiceSpec } from "./spec";

export function placementProblem(
    { name, "only-on": only, "not-on": not = [] }: ServiceSpec,
    service: SwarmService,
    running: readonly SwarmTask[],
    nodes: readonly SwarmNode[],
): Problem | undefined {
    const used = nodes.filter(node => running.some(task => task.nodeId === node.id));
    const wrong = used.find(node => not.includes(node.name) || only?.includes(node.name) === false);
    if (!wrong) return undefined;
    const barred = not.includes(wrong.name);
    const named = list(barred ? not : (only ?? []), "or");
    const moving = isUpdating(service) || wrong.availability === "drain";
    return transient(
        fail("service.wrong-node", {
            message: sentences(
                barred
                    ? msg("A task of the service {name} runs on {node}, but this step asks for no task on {nodes}.", {
                          name,
                          node: wrong.name,
                          nodes: named,
                      })
                    : msg(
                          "A task of the service {name} runs on {node}, but this step asks for tasks only on {nodes}.",
                          { name, node: wrong.name, nodes: named },
                      ),
                moving
                    ? msg("The swarm is still replacing tasks: wait a moment.")
                    : msg("A task moves only when its node is down or drained, or when the service is updated."),
                msg("`docker service ps {name}` shows where they are.", { name }),
            ),
            expected: barred
                ? msg("no task on {nodes}", { nodes: named })
                : msg("tasks only on {nodes}", { nodes: named }),
            found: msg("tasks on {nodes}", { nodes: list(used.map(node => node.name)) }),
        }),
        // a host that has just been stopped still looks ready
        moving || barred,
    );
}
