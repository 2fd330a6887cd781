/** The check kind `stack`: the services that `docker stack deploy` made, and whether they all run. */
import * as v from "valibot";
import { closest } from "../../../../shared/text/closest";
import { list, msg } from "../../../../shared/i18n/message";
import type { CheckContext, CheckKind } from "../../check";
import { flag, text, texts } from "../../fields";
import { failer, pass } from "../../outcome";
import { gravest, poll, within, withinLimit, type Finding } from "../../within";
import { serviceFailures } from "../service/failures";
import { swarmOf } from "../service/swarm";
import { liveTasks, tasksProblem } from "../service/tasks";

const schema = v.strictObject({
    name: text("Its name."),
    services: v.optional(texts("Services that it must have, named as in its file: `[web, db]`. It may have more.")),
    exists: v.optional(flag("false: there must be no such stack.")),
    within,
});

export type StackSpec = v.InferOutput<typeof schema>;

const ofServices = /\.(no-swarm|not-a-manager|no-quorum|starting|no-node|no-image|failing|too-few)$/;

const stackFailures = {
    "stack.missing": "There is no stack of that name.",
    "stack.still-there": "The stack exists, but should be gone.",
    "stack.missing-service": "It lacks one of the services.",
};

const fail = failer(stackFailures);

export const stack: CheckKind<StackSpec> = {
    name: "stack",
    summary: "A stack of a swarm: all its services run their tasks.",
    schema,
    failures: {
        ...stackFailures,
        ...Object.fromEntries(Object.entries(serviceFailures).filter(([code]) => ofServices.test(code))),
    },
    describe: ({ name, exists, services }) =>
        exists === false
            ? msg("no stack {name}", { name })
            : services?.length
              ? msg("the stack {name} with {services}, running", { name, services: list(services) })
              : msg("the stack {name}, running", { name }),
    about: ({ name }) => `stack ${name}`,
    limit: withinLimit,
    run: (spec, context) => poll(spec.within, context.signal, () => look(spec, context)),
};

async function look({ name, exists, services: wanted }: StackSpec, context: CheckContext): Promise<Finding> {
    const swarm = await swarmOf(context, exists !== false);
    if ("status" in swarm) return swarm;
    const services = swarm.services.filter(one => one.stack === name);
    const names = services.map(one => one.name.slice(`${name}_`.length)).sort();
    if (exists === false)
        return services.length === 0
            ? pass(msg("There is no stack {name}.", { name }))
            : fail("stack.still-there", {
                  message: msg("The stack {name} is still there. Remove it with `docker stack rm {name}`.", { name }),
                  expected: msg("no such stack"),
                  found: name,
              });
    if (services.length === 0) {
        const stacks = [...new Set(swarm.services.flatMap(one => one.stack ?? []))];
        const near = closest(name, stacks);
        return fail("stack.missing", {
            message:
                near === undefined
                    ? msg("There is no stack {name}. Deploy it with `docker stack deploy -c FILE {name}`.", { name })
                    : msg(
                          "There is no stack {name}, but there is {similar}. Deploy {name} with `docker stack deploy -c FILE {name}`.",
                          { name, similar: near },
                      ),
            expected: name,
            found: stacks.length > 0 ? list(stacks) : msg("no stacks"),
        });
    }
    const lacking = wanted?.find(one => !names.includes(one));
    if (lacking !== undefined)
        return fail("stack.missing-service", {
            message: msg(
                "The stack {name} has no service {service}, only {services}. Add it to the stack's file, and run `docker stack deploy -c FILE {name}` again.",
                { name, service: lacking, services: list(names) },
            ),
            expected: lacking,
            found: list(names),
        });
    const problems = [];
    for (const service of services) {
        const tasks = await liveTasks(service, swarm.nodes, context);
        problems.push(await tasksProblem({ name: service.name }, service, tasks, context));
    }
    return gravest(problems) ?? pass(msg("The stack {name} runs {services}.", { name, services: list(names) }));
}
