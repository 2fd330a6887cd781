/**
 * Compose's spellings of the same thing, written one way: a port as "8000:80" or { published, target }, `depends_on` as a
 * list or a map, and so on. Both the student's file and what a lesson asks for go through here before they are compared.
 */
import { splitLine } from "../../shell/command-line";
import { cleanPath, pathFrom } from "../../inspect/paths";
import { shellWords } from "../../outcome";

export type Shape = string | boolean | null | Shape[] | { [key: string]: Shape };
export type ShapeMap = Record<string, Shape>;

export const isMap = (value: unknown): value is Record<string, unknown> =>
    typeof value === "object" && value !== null && !Array.isArray(value);

/**
 * `wanted`: a lesson's side, where true and false stand for "present" and "absent", and defaults are left open.
 * `home`: the project's folder in the guest; paths in it become relative.
 */
export function uniform(document: Record<string, unknown>, wanted: boolean, home?: string): ShapeMap {
    const shaped: Record<string, unknown> = { ...document };
    if (isMap(document["services"]))
        shaped["services"] = mapValues(document["services"], service =>
            isMap(service) ? serviceShape(service, wanted, home) : service,
        );
    // "counter-vol:" without a value declares a volume
    for (const key of ["networks", "volumes", "configs", "secrets"])
        if (isMap(document[key]))
            shaped[key] = mapValues(document[key], value =>
                isMap(value) && typeof value["file"] === "string"
                    ? { ...value, file: folder(value["file"], home) }
                    : (value ?? {}),
            );
    return scalars(shaped, wanted) as ShapeMap;
}

function serviceShape(service: Record<string, unknown>, wanted: boolean, home: string | undefined): unknown {
    const { scale, ...rest } = service;
    const shaped = mapValues(rest, (value, key) =>
        value === null || typeof value === "boolean" ? value : (rules[key]?.(value, wanted, home) ?? value),
    );
    if (scale === undefined) return shaped;
    return { ...shaped, deploy: { ...(isMap(shaped["deploy"]) ? shaped["deploy"] : {}), replicas: scale } };
}

const rules: Record<string, (value: unknown, wanted: boolean, home: string | undefined) => unknown> = {
    ports: value => listOf(value, portShape),
    volumes: (value, _wanted, home) => listOf(value, mount => mountShape(mount, home)),
    depends_on: (value, wanted) =>
        mapValues(named(value), one => ({
            ...(wanted ? {} : { condition: "service_started" }),
            ...(isMap(one) ? one : {}),
        })),
    networks: value => mapValues(named(value), one => one ?? {}),
    environment: pairs,
    labels: pairs,
    sysctls: pairs,
    extra_hosts: pairs,
    command: commandShape,
    entrypoint: commandShape,
    build: (value, wanted, home) => {
        const build = isMap(value) ? value : { context: value };
        return {
            ...build,
            ...("context" in build ? { context: folder(build["context"], home) } : wanted ? {} : { context: "." }),
            ...("args" in build ? { args: pairs(build["args"]) } : {}),
        };
    },
    healthcheck: value =>
        isMap(value)
            ? mapValues(value, (one, key) =>
                  key === "test" ? testShape(one) : key === "retries" ? one : duration(one),
              )
            : value,
    stop_grace_period: duration,
    mem_limit: bytes,
    mem_reservation: bytes,
    memswap_limit: bytes,
    shm_size: bytes,
    cpus: decimal,
    deploy: value => (isMap(value) ? resourcesShape(value) : value),
    secrets: value => listOf(value, one => (isMap(one) ? one : { source: one })),
    configs: value => listOf(value, one => (isMap(one) ? one : { source: one })),
    working_dir: value => cleanPath(String(value)),
    env_file: (value, _wanted, home) => [value].flat().map(one => (isMap(one) ? one : folder(one, home))),
    dns: value => [value].flat(),
    tmpfs: value => [value].flat(),
    expose: value => [value].flat(),
};

const mapValues = (map: Record<string, unknown>, change: (value: unknown, key: string) => unknown) =>
    Object.fromEntries(Object.entries(map).map(([key, value]) => [key, change(value, key)]));

const listOf = (value: unknown, shape: (item: unknown) => unknown) => (Array.isArray(value) ? value.map(shape) : value);

/** ["redis"] -> { redis: null } */
const named = (value: unknown): Record<string, unknown> =>
    Array.isArray(value) ? Object.fromEntries(value.map(name => [String(name), null])) : isMap(value) ? value : {};

/** ["A=b", "C"] -> { A: "b", C: null } */
function pairs(value: unknown): unknown {
    if (!Array.isArray(value)) return value;
    return Object.fromEntries(
        value.map(pair => {
            const [, key, rest] = /^([^=:]+)(?:[=:](.*))?$/s.exec(String(pair)) ?? [];
            return [key ?? String(pair), rest ?? null];
        }),
    );
}

/** "127.0.0.1:8000:80/udp" */
function portShape(value: unknown): unknown {
    if (isMap(value)) return { protocol: "tcp", ...value };
    const [, address, published, target, protocol = "tcp"] =
        /^(?:(?:(\[.*\]|[^:]*):)?([^:]*):)?([^:/]+)(?:\/(\w+))?$/.exec(String(value)) ?? [];
    if (target === undefined) return String(value);
    return { target, protocol, ...(published ? { published } : {}), ...(address ? { host_ip: address } : {}) };
}

/** "counter-vol:/data:ro" */
function mountShape(value: unknown, home: string | undefined): unknown {
    if (isMap(value))
        return mapValues(value, (one, key) =>
            typeof one !== "string"
                ? one
                : key === "source"
                  ? folder(one, home)
                  : key === "target"
                    ? cleanPath(one)
                    : one,
        );
    const [first = "", second, mode = ""] = String(value).split(":");
    if (second === undefined) return { type: "volume", target: cleanPath(first) };
    return {
        type: /^[./~]/.test(first) ? "bind" : "volume",
        source: folder(first, home),
        target: cleanPath(second),
        ...(mode.split(",").includes("ro") ? { read_only: "true" } : {}),
    };
}

/** A command as a text is split into words as a shell would; both spellings become one line. */
function commandShape(value: unknown): unknown {
    if (Array.isArray(value)) return shellWords(value.map(String));
    const line = String(value).trim();
    return /[;|&#\n]/.test(line) || /[<>()]/.test(line.replace(/'[^']*'|"[^"]*"/g, ""))
        ? line
        : shellWords(splitLine(line).flat());
}

/** With and without a shell are the same here: what is run counts. */
function testShape(value: unknown): unknown {
    if (!Array.isArray(value)) return String(value).trim();
    const [how, ...words] = value.map(String);
    return how === "CMD-SHELL" ? words.join(" ") : how === "CMD" ? words.join(" ") : shellWords(value.map(String));
}

/** A path in the guest. The name of a volume, a URL and what begins with a variable stay as they are. */
function folder(value: unknown, home: string | undefined): string {
    const path = String(value);
    if (/^[~$]|:/.test(path)) return path.replace(/(?<=.)\/$/, "");
    return home === undefined ? cleanPath(path) : pathFrom(home, path);
}

/** "64m", "64MB" -> 67108864 */
function bytes(value: unknown): unknown {
    const [, number, unit = ""] = /^(\d+(?:\.\d+)?) ?(?:([kmg])i?)?b?$/.exec(String(value).toLowerCase()) ?? [];
    return number === undefined ? value : Number(number) * 1024 ** ["", "k", "m", "g"].indexOf(unit);
}

/** ".50" -> 0.5 */
function decimal(value: unknown): unknown {
    return typeof value === "string" && /^\d*\.\d+$/.test(value) ? Number(value) : value;
}

const resourcesShape = (map: Record<string, unknown>): Record<string, unknown> =>
    mapValues(map, (one, key) =>
        isMap(one) ? resourcesShape(one) : key === "memory" ? bytes(one) : key === "cpus" ? decimal(one) : one,
    );

const units: Record<string, number> = { h: 3_600_000, m: 60_000, s: 1_000, ms: 1, us: 0.001, ns: 0.000_001 };

/** "1m30s" -> "90000ms" */
function duration(value: unknown): unknown {
    const written = String(value);
    if (!/^(\d+(\.\d+)?(h|ms|m|s|us|ns))+$/.test(written)) return value;
    const parts = [...written.matchAll(/(\d+(?:\.\d+)?)(h|ms|m|s|us|ns)/g)];
    return `${parts.reduce((sum, [, number, unit]) => sum + Number(number) * units[unit!]!, 0)}ms`;
}

/** Compose reads 8000 and "8000" as the same. */
function scalars(value: unknown, wanted: boolean): Shape {
    if (Array.isArray(value)) return value.map(item => scalars(item, wanted));
    if (isMap(value)) return mapValues(value, inner => scalars(inner, wanted)) as ShapeMap;
    if (value === null || value === undefined) return null;
    if (typeof value === "boolean") return wanted ? value : String(value);
    return String(value as string | number);
}

/** As one would write it in the file: a port and a mount in their short spelling, maps and lists on one line. */
export function inWords(shape: Shape, key: string | undefined): string {
    if (isMap(shape)) {
        const parts = (...names: string[]) =>
            names
                .map(name => shape[name])
                .filter(value => typeof value === "string")
                .join(":");
        if (key === "ports" && "target" in shape)
            return `${parts("host_ip", "published", "target")}${shape["protocol"] === "udp" ? "/udp" : ""}`;
        if (key === "volumes" && "target" in shape)
            return `${shape["type"] === "bind" && /^(?!\.$)[^/~$]/.test(parts("source")) ? "./" : ""}${parts("source", "target")}${shape["read_only"] === "true" ? ":ro" : ""}`;
        if ((key === "secrets" || key === "configs") && Object.keys(shape).join() === "source") return parts("source");
        if (key === "depends_on" && Object.values(shape).every(one => isMap(one) && Object.keys(one).length === 0))
            return `[${Object.keys(shape).join(", ")}]`;
        const inner = Object.entries(shape).map(([name, value]) => `${name}: ${inWords(value as Shape, name)}`);
        return inner.length === 0 ? "{}" : `{ ${inner.join(", ")} }`;
    }
    if (Array.isArray(shape)) return `[${shape.map(item => inWords(item, key)).join(", ")}]`;
    if (/^(mem|shm_size)/.test(key ?? "") && /^[1-9]\d*$/.test(String(shape)) && Number(shape) % 2 ** 20 === 0)
        return `${Number(shape) / 2 ** 20}m`;
    return String(shape);
}
