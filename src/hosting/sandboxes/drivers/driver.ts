/**
 * Runs containers of the sandbox image. Their first process, the launcher (vm-images/sandbox), isolates the student and
 * knows whose the sandbox is, so a driver stores nothing.
 */
import { createHash } from "node:crypto";
import type { Duplex } from "node:stream";

export interface SandboxSpec {
    image: string;
    /** Of the gateway's VM image, from which `image` must have been built. */
    fingerprint: string;
    /** A runtime of the engine, or a RuntimeClass, such as Kata's. */
    runtime: string | undefined;
    /** No user namespace: root in the sandbox is root on the host. */
    trusted: boolean;
    /** MB. */
    memory: number;
    cpus: number;
    processes: number;
    /** MB. */
    disk: number;
}

export interface SandboxContainer {
    name: string;
    /** Unlike the name, it is never used again. */
    id: string;
    /** "exited" includes one that is being removed. */
    state: "starting" | "running" | "exited";
    /** Milliseconds since 1970. */
    created: number;
    /** Why it is not running: an image that cannot be pulled, no node with room, or the launcher's last output. */
    problem?: string | undefined;
}

/** Every call ends. It rejects with a DrydockError "sandboxes.*" whose advice is for the server's operator. */
export interface Driver {
    /** Those whose `GROUP_LABEL` is `group`, with every change that this driver has made so far. Called often. */
    list(group: string): Promise<SandboxContainer[]>;
    /** Does not wait for the container to run. False if the name is taken. */
    create(group: string, name: string, spec: SandboxSpec): Promise<boolean>;
    /** Sends SIGTERM, allows `STOP_SECONDS`, and removes the volume too. Harmless if that id is gone. */
    remove(container: SandboxContainer): Promise<void>;
    /** Standard input and output of `CONNECT_COMMAND` in the container, with backpressure both ways. */
    connect(container: SandboxContainer): Promise<Duplex>;
    /** Leaves the containers running. */
    close(): void;
}

export const GROUP_LABEL = "drydock.sandbox/group";

export const CONNECT_COMMAND: readonly string[] = ["/launcher", "connect"];

/** An empty volume, which holds the sandbox's disk as one sparse file. */
export const DISK_VOLUME = "/disk";

export const STOP_SECONDS = 20;

/** MB that the container has beyond the sandbox's, so that the launcher survives a sandbox that runs out. */
export const LAUNCHER_MEMORY = 96;

/** Tells the free sandboxes that a gateway may use from those that were started with other settings. */
export const specId = (spec: SandboxSpec): string =>
    createHash("sha256")
        .update(JSON.stringify(spec, Object.keys(spec).sort()))
        .digest("hex")
        .slice(0, 16);

/** For the image's entry point. */
export const launcherArguments = (spec: SandboxSpec): string[] => [
    "run",
    `-memory=${spec.memory}`,
    `-processes=${spec.processes}`,
    `-disk=${spec.disk}`,
    `-spec=${specId(spec)}`,
    ...(spec.trusted ? ["-trusted"] : []),
];
