/** Turns a resolved Compose project into one that can run beside it without touching anything of it. */
import { sameImage } from "../../../shared/domain/image-reference";
import { scratchLabel, scratchName } from "../../../machine/docker/own";
import { COPY } from "./folder";

type Entry = Record<string, unknown>;

const entry = (value: unknown): Entry => (typeof value === "object" && value !== null ? (value as Entry) : {});
const list = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
/** Compose rejects an empty list once a script adds an override file. */
const optionalList = (value: unknown): unknown[] | undefined => (list(value).length > 0 ? list(value) : undefined);
const entries = (section: unknown): [string, Entry][] =>
    Object.entries(entry(section)).map(([key, value]) => [key, entry(value)]);
const each = (section: unknown, change: (one: Entry, key: string) => Entry): Entry =>
    Object.fromEntries(entries(section).map(([key, one]) => [key, change(one, key)]));

/** `model`: the output of `docker compose config`, run in the copy. Returns the text of a compose file. */
export function scratchProject(model: Entry): string {
    const services = entries(model["services"]);
    // JSON leaves out what is set to undefined
    return JSON.stringify({
        ...model,
        name: scratchName,
        services: each(model["services"], service => scratchService(service, services)),
        networks: each(model["networks"], owned),
        volumes: each(model["volumes"], (volume, key) => {
            const options = entry(volume["driver_opts"]);
            const device = inCopy(options["device"]);
            const isPrivate = options["type"] === "tmpfs" || isCopied(device);
            return { ...owned(volume, key), driver_opts: isPrivate ? { ...options, device } : undefined };
        }),
        configs: each(model["configs"], config => ({ ...config, file: inCopy(config["file"]) })),
        secrets: each(model["secrets"], secret => ({ ...secret, file: inCopy(secret["file"]) })),
    });
}

const owned = (resource: Entry, key: string): Entry => ({
    ...resource,
    name: `${scratchName}_${key}`,
    external: undefined,
});

const inCopy = (path: unknown): unknown =>
    typeof path === "string" ? path.replace(/^\/workspace(?=\/|$)/, COPY) : path;
const isCopied = (path: unknown): boolean =>
    typeof path === "string" && `${path}/`.startsWith(`${COPY}/`) && !path.split("/").includes("..");

const labelled = (one: Entry): Entry => ({ ...entry(one["labels"]), [scratchLabel]: "1" });

function scratchService(service: Entry, all: readonly [string, Entry][]): Entry {
    const serviceOf = (reference: string): string | undefined =>
        all.find(([, other]) => `container:${String(other["container_name"])}` === reference)?.[0];
    const shared = (mode: unknown): unknown => {
        const other = typeof mode === "string" ? serviceOf(mode) : undefined;
        return other === undefined ? mode : `service:${other}`;
    };
    const mode = shared(service["network_mode"]);
    const alias = service["container_name"];
    return {
        ...service,
        ...imageOf(service, all),
        labels: labelled(service),
        container_name: undefined,
        ports: undefined,
        external_links: undefined,
        // any other mode leads to the student's containers or ports
        network_mode: typeof mode === "string" && /^(none$|bridge$|service:)/.test(mode) ? mode : undefined,
        pid: shared(service["pid"]),
        ipc: shared(service["ipc"]),
        networks:
            alias === undefined || service["networks"] === undefined
                ? service["networks"]
                : each(service["networks"], network => ({ ...network, aliases: [...list(network["aliases"]), alias] })),
        volumes: optionalList(service["volumes"])?.map(mount => scratchMount(entry(mount))),
        volumes_from: optionalList(service["volumes_from"])?.map(source => {
            const [, container, access = ""] = /^(container:[^:]+)(:.*)?$/.exec(String(source)) ?? [];
            if (container === undefined) return source;
            const other = serviceOf(container);
            return other === undefined ? `${container}:ro` : other + access;
        }),
    };
}

/** A built image gets Compose's default name, PROJECT-SERVICE, and so the student's tags stay where they are. */
function imageOf(service: Entry, all: readonly [string, Entry][]): Entry {
    const { image, pull_policy: policy } = service;
    if (service["build"] !== undefined) {
        const build = entry(service["build"]);
        return {
            image: undefined,
            pull_policy: policy === "build" ? policy : undefined,
            build: {
                ...build,
                context: inCopy(build["context"]),
                dockerfile: inCopy(build["dockerfile"]),
                labels: labelled(build),
                tags: undefined,
                cache_to: undefined,
                pull: undefined,
            },
        };
    }
    const builder = all.find(
        ([, other]) =>
            other["build"] !== undefined &&
            typeof other["image"] === "string" &&
            sameImage(other["image"], String(image)),
    );
    if (builder) return { image: `${scratchName}-${builder[0]}`, pull_policy: "never" };
    return { pull_policy: policy === "always" ? undefined : policy };
}

/** What lies outside the workspace has no copy, so it is mounted read-only. */
function scratchMount(mount: Entry): Entry {
    if (mount["type"] !== "bind") return mount;
    const source = inCopy(mount["source"]);
    return isCopied(source) ? { ...mount, source } : { ...mount, read_only: true };
}
