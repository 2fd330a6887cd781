/** The check kind `service`: a service of a swarm, its tasks and its ports. */
import { closest } from "../../../../shared/text/closest";
import { list, msg, type Translatable } from "../../../../shared/i18n/message";
import type { SwarmService } from "../../../../machine/docker/docker";
import type { CheckContext, CheckKind } from "../../check";
import { pass, type Fail } from "../../outcome";
import { gravest, poll, withinLimit, type Finding } from "../../within";
import { fail, serviceFailures } from "./failures";
import { placementProblem } from "./placement";
import { portProblem, settingsProblem, updateProblem } from "./settings";
import { schema, type ServiceSpec } from "./spec";
import { swarmOf } from "./swarm";
import { isRunning, liveTasks, tasksProblem } from "./tasks";

export const service: CheckKind<ServiceSpec> = {
    name: "service",
    summary: "A service of a swarm: its tasks and where they run, its image, settings and ports.",
    schema,
    failures: serviceFailures,
    describe,
    about: ({ name }) => `service ${name}`,
    limit: withinLimit,
    run: (spec, context) => poll(spec.within, context.signal, () => look(spec, context)),
};

function describe({ name, exists, replicas, image }: ServiceSpec): Translatable {
    if (exists === false) return msg("no service {name}", { name });
    if (replicas === undefined)
        return image === undefined
            ? msg("the service {name}, running", { name })
            : msg("the service {name} from {image}, running", { name, image });
    return image === undefined
        ? msg("the service {name}, with {replicas, plural, one {# running task} other {# running tasks}}", {
              name,
              replicas,
          })
        : msg(
              "the service {name} from {image}, with {replicas, plural, one {# running task} other {# running tasks}}",
              { name, image, replicas },
          );
}

async function look(spec: ServiceSpec, context: CheckContext): Promise<Finding> {
    const { name } = spec;
    const swarm = await swarmOf(context, spec.exists !== false);
    if ("status" in swarm) return swarm;
    const found = swarm.services.find(one => one.name === name);
    if (spec.exists === false)
        return found
            ? fail("service.still-there", {
                  message: msg(
                      "The service {name} is still there. Remove it with `docker service rm {name}`; stopping its containers does not help, because the swarm starts new ones.",
                      { name },
                  ),
                  expected: msg("no such service"),
                  found: name,
              })
            : pass(msg("There is no service {name}.", { name }));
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
    return (
        problem ??
        pass(
            msg("The service {name} runs {count, plural, =0 {no tasks} one {one task} other {# tasks}}.", {
                name,
                count: running.length,
            }),
        )
    );
}

function missing({ name, image }: ServiceSpec, services: readonly SwarmService[]): Fail {
    const names = services.map(one => one.name);
    const near = names.find(one => one.endsWith(`_${name}`)) ?? closest(name, names);
    const command = `docker service create --name ${name} ${image ?? "IMAGE"}`;
    return fail("service.missing", {
        message:
            near === undefined
                ? msg("There is no service {name}. Create it with `{command}`.", { name, command })
                : msg("There is no service {name}, but there is {similar}. Create {name} with `{command}`.", {
                      name,
                      similar: near,
                      command,
                  }),
        expected: name,
        found: names.length > 0 ? list(names) : msg("no services"),
    });
}
