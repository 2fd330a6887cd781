/** The check kind `service`: a service of a swarm, its tasks and its ports. */
import * as v from "valibot";
import { closest } from "../../../base/closest";
import { sameImage } from "../../../base/image-reference";
import type { SwarmService, SwarmTask } from "../../../docker/docker";
import type { CheckContext, CheckKind, CheckResult } from "../../check";
import { count, flag, publishes, text } from "../../fields";
import { pass, spoken } from "../../outcome";
import { fail, serviceFailures } from "./failures";
import { tasksProblem } from "./tasks";

const schema = v.strictObject({
    name: text("Its name; with a stack's name before it where a stack made it: `shop_web`."),
    exists: v.optional(flag("false: there must be no such service.")),
    replicas: v.optional(count("How many tasks it must keep running, and does. Default: as many as it was told.")),
    image: v.optional(text("The image of its tasks.")),
    publishes: v.optional(publishes("Ports of the swarm and the tasks' ports they lead to: `{ 8000: 80 }`.")),
});

export type ServiceSpec = v.InferOutput<typeof schema>;

export const service: CheckKind<ServiceSpec> = {
    name: "service",
    summary: "A service of a swarm: its tasks, image and ports.",
    schema,
    failures: serviceFailures,
    describe: ({ name, exists, replicas, image }) =>
        exists === false
            ? `no service ${name}`
            : `the service ${name}${image === undefined ? "" : ` from ${image}`}, ${replicas === undefined ? "running" : `with ${replicas} running ${replicas === 1 ? "task" : "tasks"}`}`,
    about: ({ name }) => `service ${name}`,
    run,
};

async function run(spec: ServiceSpec, context: CheckContext): Promise<CheckResult> {
    const { swarm } = context.docker;
    const { name } = spec;
    const role = await context.memo("swarm", () => swarm.role(context.signal));
    if (role === "worker")
        return fail("service.not-a-manager", {
            message:
                "This machine is a worker of a swarm, and only a manager knows the services. Type the commands on a manager.",
            expected: "a manager",
            found: "a worker",
        });
    if (role === "none")
        return spec.exists === false
            ? pass(`There is no service ${name}: this machine is not part of a swarm.`)
            : fail("service.no-swarm", {
                  message:
                      "This machine is not part of a swarm, so it has no services. Make it the manager of a new swarm with `docker swarm init`.",
                  expected: "a manager of a swarm",
                  found: "no swarm",
              });
    const services = await context.memo("services", () => swarm.services(context.signal));
    const found = services.find(one => one.name === name);
    if (spec.exists === false)
        return found
            ? fail("service.still-there", {
                  message: `The service ${name} is still there. Remove it with \`docker service rm ${name}\`; stopping its containers does not help, because the swarm starts new ones.`,
                  expected: "no such service",
                  found: name,
              })
            : pass(`There is no service ${name}.`);
    if (!found) return missing(spec, services);
    const tasks = await swarm.tasks(found.id, context.signal);
    return (
        imageProblem(spec, found) ??
        (await tasksProblem(spec, found, tasks, context)) ??
        portProblem(spec, found) ??
        pass(`The service ${name} runs ${runs(tasks)}.`)
    );
}

function runs(tasks: readonly SwarmTask[]): string {
    const running = tasks.filter(one => one.state === "running" && one.desired === "running").length;
    return running === 1 ? "one task" : `${running || "no"} tasks`;
}

function missing({ name, image }: ServiceSpec, services: readonly SwarmService[]): CheckResult {
    const names = services.map(one => one.name);
    const near = names.find(one => one.endsWith(`_${name}`)) ?? closest(name, names);
    return fail("service.missing", {
        message: `There is no service ${name}${near === undefined ? ". Create it" : `, but there is ${near}. Create ${name}`} with \`docker service create --name ${name} ${image ?? "IMAGE"}\`.`,
        expected: name,
        found: spoken(names) || "no services",
    });
}

function imageProblem({ name, image }: ServiceSpec, found: SwarmService): CheckResult | undefined {
    if (image === undefined || sameImage(found.image, image)) return undefined;
    return fail("service.wrong-image", {
        message: `The service ${name} runs ${found.image}, but this step asks for ${image}. Change it with \`docker service update --image ${image} ${name}\`.`,
        expected: image,
        found: found.image,
    });
}

function portProblem({ name, publishes: wanted }: ServiceSpec, { ports }: SwarmService): CheckResult | undefined {
    for (const [outside, inside] of Object.entries(wanted ?? {})) {
        const tcp = ports.filter(port => port.hostPort !== undefined && port.protocol === "tcp");
        if (tcp.some(port => port.hostPort === Number(outside) && port.containerPort === inside)) continue;
        const found = spoken(tcp.map(port => `${port.hostPort}:${port.containerPort}`));
        return fail("service.not-published", {
            message: `Port ${outside} does not lead to port ${inside} of the service ${name}: it publishes ${found || "no port"}. Publish it with \`docker service update --publish-add ${outside}:${inside} ${name}\`.`,
            expected: `${outside}:${inside}`,
            found: found || "nothing published",
        });
    }
    return undefined;
}
