/** What the engine knows of a thing (`docker inspect`), told in words: pairs of a heading and what stands beside it. */
import { list } from "../../../../shared/i18n/message";
import { t } from "../../../../shared/i18n/translate";
import type { ContainerDetails, Mount, NetworkDetails } from "../../../../machine/docker/docker";
import { shellWords } from "../../../../course/checks/outcome";
import { maskWords } from "../../../../sandbox/inspector/secrets";
import { ago, memory } from "../../common/format";
import type { Group } from "./things";
import { portWords, shortName } from "./words";

export type Told = readonly [heading: string, lines: readonly string[]];

const has = (line: string | undefined | false): line is string => typeof line === "string" && line !== "";

const since = (time: string, now: number) => ago(now - Date.parse(time));

function stateOf(found: ContainerDetails, now: number): string[] {
    const { state, exitCode, oomKilled, error, startedAt, finishedAt, health, healthOutput, restartCount } = found;
    const told =
        state === "running"
            ? t("running, started {ago}", { ago: since(startedAt, now) })
            : state === "exited"
              ? t("exited with code {code}, {ago}", { code: String(exitCode), ago: since(finishedAt, now) })
              : state === "created"
                ? t("created, never started")
                : state;
    return [
        told,
        oomKilled && t("killed: it exceeded its memory limit"),
        error,
        health !== "none" && t("health check: {health}", { health }),
        health === "unhealthy" && healthOutput.trim(),
        restartCount > 0 &&
            t("{count, plural, =1 {restarted once} =2 {restarted twice} other {restarted # times}}", {
                count: restartCount,
            }),
    ].filter(has);
}

function mountWords({ kind, name, source, destination: path, readOnly }: Mount): string {
    const storage =
        kind === "volume"
            ? t("volume {name}", { name: shortName(name ?? "") })
            : kind === "bind"
              ? t("folder {path}", { path: source })
              : kind;
    return readOnly ? t("{path}: {storage}, read-only", { path, storage }) : `${path}: ${storage}`;
}

const limitsOf = ({ memoryLimit, nanoCpus, pidsLimit }: ContainerDetails): string[] =>
    [
        memoryLimit > 0 && t("{megabytes} MB of memory", { megabytes: memory(memoryLimit) }),
        nanoCpus > 0 && t("{count, plural, one {# CPU} other {# CPUs}}", { count: nanoCpus / 1e9 }),
        pidsLimit > 0 && t("{count, plural, one {# process} other {# processes}}", { count: pidsLimit }),
    ].filter(has);

/** `now`: milliseconds since 1970. */
export function tellContainer(found: ContainerDetails, now: number): Told[] {
    const { entrypoint, command, workingFolder, user, ports, mounts, networks, env, restartPolicy } = found;
    const all: Told[] = [
        [t("State", undefined, "of a container"), stateOf(found, now)],
        [t("Image", undefined, "Docker image"), [found.image]],
        [t("Command"), [shellWords(maskWords([...entrypoint, ...command]))]],
        [t("Runs in"), [t("{folder} as {user}", { folder: workingFolder || "/", user: user || "root" })]],
        [
            t("Ports"),
            ports.map(port =>
                port.hostPort === undefined ? t("{port}, not published", { port: portWords(port) }) : portWords(port),
            ),
        ],
        [
            t("Networks"),
            Object.entries(networks).map(([name, { address, aliases }]) =>
                address === ""
                    ? t("{name}, without an address", { name })
                    : aliases.length > 0
                      ? t("{name}: {address}, called {aliases}", { name, address, aliases: list(aliases, "commas") })
                      : `${name}: ${address}`,
            ),
        ],
        [t("Storage"), mounts.map(mountWords)],
        [t("Limits"), limitsOf(found)],
        [
            t("Restarts", undefined, "restart policy"),
            restartPolicy === "no" || restartPolicy === "" ? [] : [restartPolicy],
        ],
        [
            t("Variables"),
            maskWords(
                Object.entries(env)
                    .filter(([name]) => name !== "PATH")
                    .map(([name, value]) => `${name}=${value}`),
            ),
        ],
    ];
    return all.filter(([, lines]) => lines.some(has));
}

/** `members`: what the engine says of the containers that have joined. */
export function tellNetwork(
    network: NetworkDetails | undefined,
    members: readonly ContainerDetails[],
    name: string,
): Told[] {
    const all: Told[] = [
        [t("Driver"), [network?.driver ?? ""]],
        [t("Addresses"), network?.subnets ?? []],
        [
            t("Joined by"),
            members.map(member => {
                const end = member.networks[name];
                const names = (end?.aliases ?? []).filter(alias => alias !== member.name);
                const container = end?.address
                    ? `${member.name}: ${end.address}`
                    : t("{name}, without an address", { name: member.name });
                return names.length > 0
                    ? t("{container}, also called {aliases}", { container, aliases: list(names, "commas") })
                    : container;
            }),
        ],
    ];
    return all.filter(([, lines]) => lines.some(has));
}

/** A volume or a folder: who sees it, and where. */
export function tellStorage(key: string, place: string | undefined, groups: readonly Group[]): Told[] {
    const users = groups.flatMap(({ containers, links }) =>
        links
            .filter(({ other }) => other === key)
            .map(({ container, words }) => `${containers.find(one => one.key === container)?.name}: ${words}`),
    );
    return [
        [t("Mounted by"), users.length > 0 ? users : [t("no container")]],
        [t("Stored in"), place === undefined ? [] : [place]],
    ].filter((told): told is [string, string[]] => told[1]!.length > 0);
}
