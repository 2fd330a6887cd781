/** The check kind `service`: a service of a swarm, its tasks and its ports. */
import { closest } from "../../../../shared/text/closest";
import type { SwarmService } from "../../../../machine/docker/docker";
import type { CheckContext, CheckKind } from "../../check";
import { pass, spoken, type Fail } from "../../outcome";
import { gravest, poll, withinLimit, type Finding } from "../../within";
import { fail, serviceFailures } from "./failures";
import { placementProblem } from "./placement";
import { portProblem, settingsProblem, updateProblem } from "./settings";
import { schema, type ServiceSpec } from "./spec";
import { swarmOf } from "./swarm";
import { isRunning, liveTasks, taskCount, tasksProblem } from "./tasks";

export const service: CheckKind<ServiceSpec> = {
    name: "service",
    summary: "A service of a swarm: its tasks and where they run, its image, settings and ports.",
    schema,
    failures: serviceFailures,
    describe: ({ name, exists, replicas, image }) =>
        exists === false
            ? `no service ${name}`
            : `the service ${name}${image === undefined ? "" : ` from ${image}`}, ${replicas === undefined ? "running" : `with ${replicas} running ${replicas === 1 ? "task" : "tasks"}`}`,
    about: ({ name }) => `service ${name}`,
    limit: withinLimit,
    run: (spec, context) => poll(spec.within, context.signal, () => look(spec, context)),
};

async function look(spec: ServiceSpec, context: CheckContext): Promise<Finding> {
    const { name } = spec;
    const swarm = await swarmOf(context, spec.exists !== false);
    if ("status" in swarm) return swarm;
    const found = swarm.services.find(one => one.name === name);
    if (spec.exists === false)
        return found
            ? fail("service.still-there", {
                  message: `The service ${name} is still there. Remove it with \`docker service rm ${name}\`; stopping its containers does not help, because the swarm starts new ones.`,
                  expected: "no such service",
                  found: name,
              })
            : pass(`There is no service ${name}.`);
    if (!found) return missing(spec, swarm.services);
    const update = updateProblem(spec, found);
    // until the rollback, the service has the settings and the failing tasks of the bad update
    if (update && spec.update === "rolled-back") return update;
    const tasks = await liveTasks(found, swarm.nodes, context);
    const running = tasks.filter(isRunning);
    const problem =
        settingsProblem(spec, found) ??
        gravest([
            await tasksProblem(spec, found, tasks, context),
            update,
            placementProblem(spec, found, running, swarm.nodes),
            portProblem(spec, found),
        ]);
    return problem ?? pass(`The service ${name} runs ${taskCount(running.length)}.`);
}

function missing({ name, image }: ServiceSpec, services: readonly SwarmService[]): Fail {
    const names = services.map(one => one.name);
    const near = names.find(one => one.endsWith(`_${name}`)) ?? closest(name, names);
    return fail("service.missing", {
        message: `There is no service ${name}${near === undefined ? ". Create it" : `, but there is ${near}. Create ${name}`} with \`docker service create --name ${name} ${image ?? "IMAGE"}\`.`,
        expected: name,
        found: spoken(names) || "no services",
    });
}
