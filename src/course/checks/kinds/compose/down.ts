/** Networks and volumes of a project, and whether a project is gone. */
import { list, msg, sentences } from "../../../../shared/i18n/message";
import type { CheckContext } from "../../check";
import { fail } from "./failures";
import { declared, engineNames, madeFor, type Project } from "./project";
import { allNetworks, allVolumes, callOf } from "../../inspect/look";
import { isMap } from "./shapes";
import { type Fail } from "../../outcome";

const kinds = { networks: "network", volumes: "volume" } as const;

export async function resourceProblem(
    section: "networks" | "volumes",
    keys: readonly string[],
    project: Project,
    context: CheckContext,
    down: boolean,
): Promise<Fail | undefined> {
    const kind = kinds[section];
    const isNetwork = section === "networks";
    const all: { name: string; labels: Record<string, string> }[] = isNetwork
        ? await allNetworks(context)
        : await allVolumes(context);
    for (const key of keys) {
        const names = engineNames(project, section, key, all);
        if (all.some(one => names.includes(one.name))) continue;
        const { file } = project;
        const advice = down
            ? msg(
                  "It was removed, as `docker compose down -v` does. Start again with `docker compose up -d`, then use `docker compose down` without `-v`.",
              )
            : file && !declared(file, section, key).there
              ? msg("Declare it in {file}, at the top level: `{section}:`, and below it `{name}:`.", {
                    file: file.path,
                    section,
                    name: key,
                })
              : isNetwork
                ? msg(
                      "Compose creates a network when a service uses it: add {name} under `networks` of a service, then run `docker compose up -d` again.",
                      { name: key },
                  )
                : msg(
                      "Compose creates a volume when a service uses it: add {name} under `volumes` of a service, then run `docker compose up -d` again.",
                      { name: key },
                  );
        const made = madeFor(project, kind, all).map(one => one.name);
        const none = isNetwork ? msg("no networks of the project") : msg("no volumes of the project");
        return fail(isNetwork ? "compose.no-network" : "compose.no-volume", {
            message: sentences(
                isNetwork
                    ? msg("The project {project} has no network {name}.", { project: project.name, name: key })
                    : msg("The project {project} has no volume {name}.", { project: project.name, name: key }),
                advice,
            ),
            expected: names.at(-1)!,
            found: made.length > 0 ? list(made) : none,
        });
    }
    return undefined;
}

export async function downProblem(
    volumes: readonly string[] | undefined,
    project: Project,
    context: CheckContext,
): Promise<Fail | undefined> {
    const { containers, name } = project;
    if (containers.length > 0) {
        const found = list(containers.map(one => `${callOf(one)} (${one.state})`));
        const count = containers.length;
        const stopped = containers.every(one => one.state !== "running");
        return fail("compose.still-up", {
            message: sentences(
                msg(
                    "The project {project} still has {count, plural, one {a container} other {# containers}}: {containers}.",
                    { project: name, count, containers: found },
                ),
                stopped
                    ? msg(
                          "{count, plural, one {It is stopped, but not removed. Remove it with `docker compose down`.} other {They are stopped, but not removed. Remove them with `docker compose down`.}}",
                          { count },
                      )
                    : msg(
                          "{count, plural, one {Stop and remove it with `docker compose down`.} other {Stop and remove them with `docker compose down`.}}",
                          { count },
                      ),
            ),
            expected: msg("no containers of the project"),
            found,
        });
    }
    const networks = madeFor(project, "network", await allNetworks(context));
    const [first] = networks;
    if (first) {
        const advice = namesNetwork(project, first.labels["com.docker.compose.network"])
            ? msg("`docker compose down` removes both; run it now.")
            : msg(
                  "{file} no longer uses it, so `docker compose down` leaves it alone. Remove it with `docker network rm {network}`.",
                  { file: project.file!.path, network: first.name },
              );
        return fail("compose.leftover-network", {
            message: sentences(
                msg("The containers of the project {project} are gone, but its network {network} is still there.", {
                    project: name,
                    network: first.name,
                }),
                advice,
            ),
            expected: msg("no networks of the project"),
            found: list(networks.map(one => one.name)),
        });
    }
    if (volumes === undefined) return undefined;
    if (volumes.length > 0) return resourceProblem("volumes", volumes, project, context, true);
    const left = madeFor(project, "volume", await allVolumes(context)).map(one => one.name);
    if (left.length === 0) return undefined;
    return fail("compose.leftover-volume", {
        message: msg(
            "{count, plural, one {The project {project} is down, but its volume {volumes} is still there: `docker compose down` keeps volumes. Remove it with `docker compose down -v`.} other {The project {project} is down, but its volumes {volumes} are still there: `docker compose down` keeps volumes. Remove them with `docker compose down -v`.}}",
            { count: left.length, project: name, volumes: list(left) },
        ),
        expected: msg("no volumes of the project"),
        found: list(left),
    });
}

/** Compose removes only what the file uses now: a network from before a change of the file stays. True without a file. */
function namesNetwork({ file }: Project, key: string | undefined): boolean {
    if (!file || key === undefined) return true;
    const { services, networks } = file.value;
    if (isMap(networks) && key in networks) return true;
    const withoutNetworks = (service: unknown) =>
        !isMap(service) || (service["networks"] === undefined && service["network_mode"] === undefined);
    return key === "default" && isMap(services) && Object.values(services).some(withoutNetworks);
}
