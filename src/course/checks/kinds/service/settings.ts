/** Compares what a service was told with what a lesson asks for. */
import { sameImage } from "../../../../shared/domain/image-reference";
import { list, msg, sentences, type Message } from "../../../../shared/i18n/message";
import type { SwarmService } from "../../../../machine/docker/docker";
import { shellWords, type Fail } from "../../outcome";
import { transient, type Problem } from "../../within";
import { fail } from "./failures";
import type { ServiceSpec } from "./spec";

export const settingsProblem = (spec: ServiceSpec, found: SwarmService): Fail | undefined =>
    imageProblem(spec, found) ??
    envProblem(spec, found) ??
    secretProblem(spec, found) ??
    constraintProblem(spec, found);

function imageProblem({ name, image }: ServiceSpec, found: SwarmService): Fail | undefined {
    if (image === undefined || sameImage(found.image, image)) return undefined;
    return fail("service.wrong-image", {
        message: msg(
            "The service {name} runs {found}, but this step asks for {image}. Change it with `docker service update --image {image} {name}`.",
            { name, found: found.image, image },
        ),
        expected: image,
        found: found.image,
    });
}

/** Not for a service of a stack: the next deployment would undo the change. */
const updateCommand = ({ name }: SwarmService, ...flags: string[]): string =>
    `docker service update ${shellWords([...flags, name])}`;

function envProblem({ name, env }: ServiceSpec, found: SwarmService): Fail | undefined {
    for (const [variable, value] of Object.entries(env ?? {})) {
        const has = Object.hasOwn(found.env, variable) ? `${variable}=${found.env[variable]}` : undefined;
        const wanted = `${variable}=${value}`;
        if (has !== wanted)
            return fail("service.wrong-env", {
                message: sentences(
                    has === undefined
                        ? msg("The service {name} has no variable {variable}, but this step asks for {wanted}.", {
                              name,
                              variable,
                              wanted,
                          })
                        : msg("The service {name} has {found}, but this step asks for {wanted}.", {
                              name,
                              found: has,
                              wanted,
                          }),
                    found.stack === undefined
                        ? msg("Set it with `{command}`.", { command: updateCommand(found, "--env-add", wanted) })
                        : msg("Set it in the file of the stack {stack}, and deploy it again.", { stack: found.stack }),
                ),
                expected: wanted,
                found: has ?? msg("no such variable"),
            });
    }
    return undefined;
}

function secretProblem({ name, secrets }: ServiceSpec, found: SwarmService): Fail | undefined {
    const prefix = found.stack === undefined ? "" : `${found.stack}_`;
    const lacking = secrets?.find(one => !found.secrets.includes(one) && !found.secrets.includes(prefix + one));
    if (lacking === undefined) return undefined;
    return fail("service.no-secret", {
        message: sentences(
            msg("The service {name} has not been given the secret {secret}.", { name, secret: lacking }),
            found.stack === undefined
                ? msg("Add it with `{command}`.", { command: updateCommand(found, "--secret-add", lacking) })
                : msg("Add it in the file of the stack {stack}, and deploy it again.", { stack: found.stack }),
        ),
        expected: lacking,
        found: found.secrets.length > 0 ? list(found.secrets) : msg("no secrets"),
    });
}

function constraintProblem({ name, constraint }: ServiceSpec, found: SwarmService): Fail | undefined {
    if (!constraint || found.constraints.length > 0) return undefined;
    return fail("service.no-constraint", {
        message: sentences(
            msg("The service {name} has no placement constraint, so the swarm may put its tasks on any node.", {
                name,
            }),
            found.stack === undefined
                ? msg("Add one with `{command}`.", { command: updateCommand(found, "--constraint-add", "CONSTRAINT") })
                : msg("Add one in the file of the stack {stack}, and deploy it again.", { stack: found.stack }),
        ),
        expected: msg("a placement constraint"),
        found: msg("none"),
    });
}

export function portProblem({ name, publishes: wanted }: ServiceSpec, { ports }: SwarmService): Fail | undefined {
    for (const [outside, inside] of Object.entries(wanted ?? {})) {
        const tcp = ports.filter(port => port.hostPort !== undefined && port.protocol === "tcp");
        if (tcp.some(port => port.hostPort === Number(outside) && port.containerPort === inside)) continue;
        const found = list(tcp.map(port => `${port.hostPort}:${port.containerPort}`));
        return fail("service.not-published", {
            message: sentences(
                tcp.length > 0
                    ? msg(
                          "Port {outside} is not mapped to port {inside} of the service {name}: it publishes {ports}.",
                          { outside, inside, name, ports: found },
                      )
                    : msg(
                          "Port {outside} is not mapped to port {inside} of the service {name}: it publishes no port.",
                          { outside, inside, name },
                      ),
                msg("Publish it with `docker service update --publish-add {outside}:{inside} {name}`.", {
                    outside,
                    inside,
                    name,
                }),
            ),
            expected: `${outside}:${inside}`,
            found: tcp.length > 0 ? found : msg("nothing published"),
        });
    }
    return undefined;
}

export const isUpdating = ({ update }: SwarmService): boolean => ["updating", "rollback_started"].includes(update);

const updateWords: Record<string, (name: string) => Message> = {
    updating: name => msg("The update of the service {name} is still in progress.", { name }),
    paused: name => msg("The update of the service {name} is paused, because a new task failed.", { name }),
    completed: name => msg("The update of the service {name} has completed.", { name }),
    rollback_started: name => msg("The update of the service {name} is being rolled back.", { name }),
    rollback_paused: name =>
        msg("The update of the service {name} was being rolled back, but that is paused, because a task failed.", {
            name,
        }),
    rollback_completed: name => msg("The update of the service {name} was rolled back.", { name }),
};

export function updateProblem({ name, update }: ServiceSpec, found: SwarmService): Problem | undefined {
    const completed = update === "completed";
    if (update === undefined || found.update === (completed ? "completed" : "rollback_completed")) return undefined;
    const onTheWay = completed ? found.update === "updating" : isUpdating(found);
    const words = updateWords[found.update];
    const state = words?.(name) ?? msg("The swarm has no record of an update to the service {name}.", { name });
    const advice = onTheWay
        ? msg("Wait a moment; `docker service ps {name}` shows its progress.", { name })
        : sentences(
              completed
                  ? msg("This step asks for an update that completes.")
                  : msg("This step asks for an update that is rolled back."),
              completed || words === undefined
                  ? msg("`docker service ps {name}` lists the old and new tasks.", { name })
                  : msg(
                        "`docker service ps {name}` lists the old and new tasks, and `docker service rollback {name}` goes back.",
                        { name },
                    ),
          );
    return transient(
        fail("service.update-state", {
            message: sentences(state, advice),
            expected: update,
            found: found.update || msg("no update"),
        }),
        onTheWay,
    );
}
