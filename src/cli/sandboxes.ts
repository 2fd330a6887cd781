/** --sandboxes and its settings. */
import type { parseArgs } from "node:util";
import type { SandboxSettings } from "../hosting/sandboxes/open";
import type { SandboxMachines } from "../machine/sandbox-machines";
import { callerPath } from "../shared/node/caller-path";
import { projectVersion } from "../shared/node/project";
import { usage } from "../shared/node/usage";
import { port } from "./port";

export type { SandboxSettings };

const text = { type: "string" } as const;

export const sandboxFlags = {
    sandboxes: text,
    "sandbox-image": text,
    "sandbox-runtime": text,
    "sandbox-memory": text,
    "sandbox-cpus": text,
    "sandbox-processes": text,
    "sandbox-disk": text,
    "sandbox-group": text,
    "sandbox-pod": text,
    "trusted-students": { type: "boolean" },
} as const;

export const sandboxServerFlags = {
    ...sandboxFlags,
    "sandbox-max": text,
    "sandbox-pool": text,
    "sandbox-idle": text,
    "sandbox-hidden": text,
    "sandbox-total": text,
    metrics: text,
} as const;

type Values = ReturnType<typeof parseArgs<{ options: typeof sandboxServerFlags }>>["values"];

const WEEK = 7 * 24 * 60;

/** Only whole numbers, unless `least` is a fraction. */
const NUMBERS = {
    memory: { usual: 2048, least: 256, most: 1 << 20 },
    cpus: { usual: 2, least: 0.1, most: 256 },
    processes: { usual: 4096, least: 512, most: 1 << 20 },
    disk: { usual: 8192, least: 128, most: 1 << 20 },
    max: { usual: 40, least: 1, most: 10_000 },
    pool: { usual: 2, least: 0, most: 10_000 },
    idle: { usual: 60, least: 0.05, most: WEEK },
    hidden: { usual: 30, least: 0.05, most: WEEK },
    total: { usual: 480, least: 0.05, most: WEEK },
};

export const sandboxHelp = `Sandboxes on a server, at native speed (docs/guides/sandboxes.md):

  --sandboxes DRIVER       docker (Podman too; the engine in DOCKER_HOST) or kubernetes (the cluster and namespace in KUBECONFIG)
  --sandbox-image REF      default: drydock/sandbox with Drydock's version, which \`image sandbox\` builds
  --sandbox-runtime NAME   a runtime of the engine or a RuntimeClass, such as Kata's
  --sandbox-memory MB      the limit for each sandbox (default ${NUMBERS.memory.usual})
  --sandbox-cpus N         likewise (${NUMBERS.cpus.usual})
  --sandbox-processes N    likewise, including threads (${NUMBERS.processes.usual})
  --sandbox-disk MB        likewise (${NUMBERS.disk.usual})
  --sandbox-group NAME     servers with the same name share their sandboxes and the cap (drydock)
  --sandbox-pod FILE       scheduling fields for the Pods, in YAML or JSON
  --trusted-students       no user namespace: EVERY STUDENT IS ROOT ON THE HOST`;

export const sandboxServerHelp = `${sandboxHelp}
  --sandbox-max N          the cap, including the pool; as many students again can wait in the queue (${NUMBERS.max.usual})
  --sandbox-pool N         sandboxes that are started ahead (${NUMBERS.pool.usual})
  --sandbox-idle MINUTES   end a sandbox after so long without a keystroke or click (${NUMBERS.idle.usual})
  --sandbox-hidden MINUTES or with its tab hidden or closed (${NUMBERS.hidden.usual})
  --sandbox-total MINUTES  or in any case (${NUMBERS.total.usual})
  --metrics [HOST:]PORT    serve Prometheus metrics at /metrics there (default host: localhost)`;

/** undefined without --sandboxes. Throws "cli.usage". */
export function sandboxSettings(command: string, values: Values): SandboxSettings | undefined {
    const { sandboxes: kind, "sandbox-group": group = "drydock", "sandbox-pod": pod } = values;
    if (kind === undefined) {
        const stray = Object.keys(sandboxServerFlags).find(flag => values[flag as keyof Values] !== undefined);
        if (stray) throw usage(command, `--${stray} needs --sandboxes`);
        return undefined;
    }
    if (kind !== "docker" && kind !== "kubernetes")
        throw usage(command, `--sandboxes takes docker or kubernetes, not "${kind}"`);
    if (kind === "docker" && pod !== undefined) throw usage(command, "--sandbox-pod needs --sandboxes kubernetes");
    if (!/^[a-z]([a-z0-9-]{0,46}[a-z0-9])?$/.test(group))
        throw usage(
            command,
            "--sandbox-group takes up to 48 lower-case letters, digits and hyphens, beginning with a letter",
        );
    function number(name: keyof typeof NUMBERS): number {
        const { usual, least, most } = NUMBERS[name];
        const typed = values[`sandbox-${name}`] ?? String(usual);
        const isWhole = Number.isInteger(least);
        if (!(isWhole ? /^\d+$/ : /^\d*\.?\d+$/).test(typed) || Number(typed) < least || Number(typed) > most)
            throw usage(
                command,
                `--sandbox-${name} takes a ${isWhole ? "whole " : ""}number from ${least} to ${most}, not "${typed}"`,
            );
        return Number(typed);
    }
    const milliseconds = (name: keyof typeof NUMBERS): number => Math.round(number(name) * 60_000);
    const [, host = "localhost", metricsPort] = /^(?:\[?(.+?)\]?:)?([^:]*)$/.exec(values.metrics ?? "") ?? [];
    return {
        driver:
            kind === "docker"
                ? { kind, host: process.env.DOCKER_HOST || "unix:///var/run/docker.sock" }
                : { kind, podFile: pod && callerPath(pod) },
        group,
        spec: {
            image: values["sandbox-image"] ?? `drydock/sandbox:${projectVersion()}`,
            runtime: values["sandbox-runtime"],
            trusted: values["trusted-students"] ?? false,
            memory: number("memory"),
            cpus: number("cpus"),
            processes: number("processes"),
            disk: number("disk"),
        },
        max: number("max"),
        warm: number("pool"),
        limits: { idle: milliseconds("idle"), hidden: milliseconds("hidden"), total: milliseconds("total") },
        metrics:
            values.metrics === undefined
                ? undefined
                : { host, port: port(command, metricsPort ?? values.metrics, "--metrics")! },
    };
}

/** In a group of their own, so that they take no student's place. The caller limits how many run at once. */
export async function withSandboxMachines<T>(
    settings: SandboxSettings | undefined,
    work: (machines: SandboxMachines | undefined) => Promise<T>,
): Promise<T> {
    if (!settings) return work(undefined);
    const [{ openPool }, { PooledMachine }] = await Promise.all([
        import("../hosting/sandboxes/open"),
        import("../hosting/sandboxes/pooled-machine"),
    ]);
    const limits = { ...settings.limits, idle: settings.limits.total };
    const batch = { ...settings, group: `${settings.group}-batch`, max: 1_000, warm: 0, limits };
    const { pool, offer } = await openPool(batch, line => console.error(line));
    try {
        return await work({ offer, create: () => new PooledMachine(pool) });
    } finally {
        await pool.close();
    }
}
