/** A container's other settings: program, environment, mounts, networks, labels, limits. */
import { list, msg, sentences, type Translatable } from "../../../../shared/i18n/message";
import type { ContainerDetails, Mount } from "../../../../machine/docker/docker";
import type { CheckContext } from "../../check";
import { fail } from "./failures";
import { asTyped } from "../../explain/folder-mount";
import { logOf } from "../../inspect/look";
import { shellWords, type Fail } from "../../outcome";
import { samePath } from "../../inspect/paths";
import { sameCommand } from "../../inspect/programs";

interface Wanted {
    command?: string[] | undefined;
    env?: Record<string, string> | undefined;
    mounts?: Record<string, string> | undefined;
    networks?: string[] | undefined;
    labels?: Record<string, string> | undefined;
    memory?: number | undefined;
    restart?: string | undefined;
    health?: string | undefined;
}

export async function settingsProblem(
    wanted: Wanted,
    details: ContainerDetails,
    context: CheckContext,
): Promise<Fail | undefined> {
    const { name } = details;
    const command = [...details.entrypoint, ...details.command];
    if (wanted.command && !sameCommand(command, wanted.command, details.env))
        return fail("container.wrong-command", {
            message: msg(
                "The container {container} runs `{found}`, but this step asks for `{wanted}`. Remove it with `docker rm -f {container}`, and run one with the right command after the image name.",
                { container: name, found: shellWords(command), wanted: shellWords(wanted.command) },
            ),
            expected: shellWords(wanted.command),
            found: shellWords(command),
        });
    for (const [key, value] of Object.entries(wanted.env ?? {}))
        if (details.env[key] !== value)
            return fail("container.wrong-env", {
                message: sentences(
                    details.env[key] === undefined
                        ? msg(
                              'In the container {container} the variable {variable} is not set, but this step asks for "{value}".',
                              { container: name, variable: key, value },
                          )
                        : msg(
                              'In the container {container} the variable {variable} is "{found}", but this step asks for "{value}".',
                              { container: name, variable: key, found: details.env[key], value },
                          ),
                    msg(
                        "Remove the container and run it again with `-e {variable}={value}`, or write ENV in the Dockerfile.",
                        { variable: key, value },
                    ),
                ),
                expected: `${key}=${value}`,
                found: details.env[key] === undefined ? msg("not set") : `${key}=${details.env[key]}`,
            });
    return (
        mountProblem(wanted, details) ??
        networkProblem(wanted, details) ??
        limitProblem(wanted, details) ??
        (await healthProblem(wanted, details, context))
    );
}

function mountProblem(wanted: Wanted, { name, mounts }: ContainerDetails): Fail | undefined {
    for (const [folder, source] of Object.entries(wanted.mounts ?? {})) {
        const there = mounts.find(mount => samePath(mount.destination, folder));
        if (there && (there.name === source || samePath(there.source, source))) continue;
        const found = there
            ? nameOf(there)
            : mounts.length === 0
              ? msg("nothing mounted")
              : list(
                    mounts.map(mount =>
                        msg("{source} at {folder}", { source: nameOf(mount), folder: mount.destination }),
                    ),
                );
        return fail("container.wrong-mount", {
            message: there
                ? msg(
                      "In the container {container}, {folder} is {found}, not {source}. Remove the container and run it with `-v {source}:{folder}`.",
                      { container: name, folder, found, source },
                  )
                : msg(
                      "In the container {container}, {folder} is not mounted. Remove the container and run it with `-v {source}:{folder}`.",
                      { container: name, folder, source: asTyped(source) },
                  ),
            expected: msg("{source} at {folder}", { source, folder }),
            found,
        });
    }
    return undefined;
}

/** Docker calls a volume that nobody named by 64 digits. */
const nameOf = ({ name, source }: Mount): Translatable =>
    name !== undefined && /^[0-9a-f]{64}$/.test(name) ? msg("an anonymous volume") : (name ?? source);

function networkProblem(wanted: Wanted, { name, networks }: ContainerDetails): Fail | undefined {
    const missing = wanted.networks?.find(network => !(network in networks));
    if (missing === undefined) return undefined;
    const joined = Object.keys(networks);
    const found = joined.length === 0 ? msg("none") : list(joined);
    return fail("container.wrong-network", {
        message: sentences(
            joined.length === 0
                ? msg("The container {container} is not connected to the network {network}; it is on none.", {
                      container: name,
                      network: missing,
                  })
                : msg("The container {container} is not connected to the network {network}; it is on {networks}.", {
                      container: name,
                      network: missing,
                      networks: found,
                  }),
            msg(
                "Connect it with `docker network connect {network} {container}`, or run it with `--network {network}`.",
                { network: missing, container: name },
            ),
        ),
        expected: missing,
        found,
    });
}

function limitProblem(wanted: Wanted, details: ContainerDetails): Fail | undefined {
    const { name } = details;
    for (const [key, value] of Object.entries(wanted.labels ?? {}))
        if (details.labels[key] !== value)
            return fail("container.wrong-label", {
                message: sentences(
                    details.labels[key] === undefined
                        ? msg(
                              "The container {container} has no label {label}, but this step asks for {label}={value}.",
                              { container: name, label: key, value },
                          )
                        : msg(
                              "The container {container} has the label {label}={found}, but this step asks for {label}={value}.",
                              { container: name, label: key, found: details.labels[key], value },
                          ),
                    msg("Remove the container and run it again with `--label {label}={value}`.", { label: key, value }),
                ),
                expected: `${key}=${value}`,
                found: details.labels[key] ?? msg("no such label"),
            });
    const memory = details.memoryLimit / (1 << 20);
    if (wanted.memory !== undefined && memory !== wanted.memory)
        return fail("container.wrong-memory", {
            message: sentences(
                memory === 0
                    ? msg("The container {container} has no memory limit, but this step asks for {wanted} MB.", {
                          container: name,
                          wanted: wanted.memory,
                      })
                    : msg(
                          "The container {container} has a memory limit of {found} MB, but this step asks for {wanted} MB.",
                          { container: name, found: memory, wanted: wanted.memory },
                      ),
                msg("Remove the container and run it again with `-m {limit}m`.", { limit: wanted.memory }),
            ),
            expected: msg("{size} MB", { size: wanted.memory }),
            found: memory === 0 ? msg("no limit") : msg("{size} MB", { size: memory }),
        });
    if (wanted.restart !== undefined && details.restartPolicy !== wanted.restart)
        return fail("container.wrong-restart", {
            message: msg(
                'The restart policy of the container {container} is "{found}", but this step asks for "{wanted}". Change it with `docker update --restart {wanted} {container}`.',
                { container: name, found: details.restartPolicy, wanted: wanted.restart },
            ),
            expected: wanted.restart,
            found: details.restartPolicy,
        });
    return undefined;
}

const healthAdvice: Record<Exclude<ContainerDetails["health"], "none">, Translatable> = {
    starting: msg("Its health check has not passed yet. Wait a moment, then check again."),
    healthy: msg("Follow the step's instructions to make its health check fail, and wait a few seconds."),
    unhealthy: msg("Its health check is failing; its last lines of output are below."),
};

async function healthProblem(
    wanted: Wanted,
    details: ContainerDetails,
    context: CheckContext,
): Promise<Fail | undefined> {
    if (wanted.health === undefined || details.health === wanted.health) return undefined;
    return fail("container.wrong-health", {
        message:
            details.health === "none"
                ? msg(
                      "The container {container} has no health check. Write HEALTHCHECK in the Dockerfile and build again, or run it with `--health-cmd`.",
                      { container: details.name },
                  )
                : sentences(
                      msg('The health of the container {container} is "{found}", but this step asks for "{wanted}".', {
                          container: details.name,
                          found: details.health,
                          wanted: wanted.health,
                      }),
                      healthAdvice[details.health],
                  ),
        expected: wanted.health,
        found: details.health,
        excerpt: await logOf(context, details.id),
    });
}
