/** Docker Engine API client: typed, and parsed on arrival. No other folder knows Docker's JSON. */
import type { Stop } from "../../shared/async/lifetime";

export interface PortBinding {
    /** Port in the container and its protocol. */
    containerPort: number;
    protocol: "tcp" | "udp" | "sctp";
    /** Port of the guest that it is published on; undefined if it is only exposed. */
    hostPort: number | undefined;
    hostAddress: string | undefined;
}

export type ContainerState = "created" | "running" | "paused" | "restarting" | "removing" | "exited" | "dead";

export type Health = "none" | "starting" | "healthy" | "unhealthy";

export interface Mount {
    /** "volume", "bind", "tmpfs"... */
    kind: string;
    /** Of a volume. */
    name: string | undefined;
    source: string;
    destination: string;
    readOnly: boolean;
}

export interface ContainerSummary {
    id: string;
    /** Without the leading slash. */
    names: string[];
    /** As the student typed it. */
    image: string;
    imageId: string;
    state: ContainerState;
    /** "Up 3 minutes", "Exited (1) 5 seconds ago". */
    status: string;
    /** undefined while it runs, and before. */
    exitCode: number | undefined;
    health: Health;
    ports: PortBinding[];
    mounts: Mount[];
    /** By name. A container that is not running has no address. */
    networks: Record<string, { address: string }>;
    labels: Record<string, string>;
    /** Seconds since 1970. */
    created: number;
}

export interface ContainerDetails {
    id: string;
    name: string;
    image: string;
    imageId: string;
    state: ContainerState;
    exitCode: number;
    oomKilled: boolean;
    /** Process id in the guest of the container's first process; 0 when it is not running. */
    pid: number;
    /** The engine's own words if it could not start the container, else "". */
    error: string;
    startedAt: string;
    finishedAt: string;
    restartCount: number;
    restartPolicy: string;
    command: string[];
    entrypoint: string[];
    env: Record<string, string>;
    workingFolder: string;
    user: string;
    ports: PortBinding[];
    mounts: Mount[];
    networks: Record<string, { address: string; aliases: string[] }>;
    labels: Record<string, string>;
    /** Bytes, 0 for no limit. */
    memoryLimit: number;
    nanoCpus: number;
    pidsLimit: number;
    health: Health;
    /** What the last health check printed, else "". */
    healthOutput: string;
}

export interface ImageSummary {
    id: string;
    tags: string[];
    digests: string[];
    bytes: number;
    created: number;
    labels: Record<string, string>;
}

export interface ImageDetails {
    id: string;
    tags: string[];
    digests: string[];
    bytes: number;
    architecture: string;
    entrypoint: string[];
    command: string[];
    env: Record<string, string>;
    workingFolder: string;
    user: string;
    exposedPorts: string[];
    labels: Record<string, string>;
    /** Layer digests, base first. */
    layers: string[];
    /** Where the engine keeps the layers' files in the guest, in the same order; empty if it tells no such folders. */
    layerFolders: string[];
}

export interface NetworkDetails {
    id: string;
    name: string;
    driver: string;
    subnets: string[];
    containers: Record<string, { name: string; address: string }>;
    labels: Record<string, string>;
}
export interface VolumeDetails {
    name: string;
    driver: string;
    mountpoint: string;
    labels: Record<string, string>;
}

/** This engine's part in a swarm. Only a manager answers questions about services. */
export type SwarmRole = "none" | "worker" | "manager";

export interface SwarmService {
    id: string;
    name: string;
    /** Without the digest. */
    image: string;
    /** How many tasks it shall keep running; undefined for a global service, which has one on every machine. */
    replicas: number | undefined;
    ports: PortBinding[];
    /** The stack that made it, if one did. */
    stack: string | undefined;
    env: Record<string, string>;
    /** By name. */
    secrets: string[];
    /** "node.role==worker" */
    constraints: string[];
    /** Of the last update: "updating", "paused", "completed", "rollback_completed"...; "" if there was none. */
    update: string;
}

export interface SwarmNode {
    id: string;
    /** Its host name. A host that has left and joined again is listed twice. */
    name: string;
    /** "manager" or "worker". */
    role: string;
    /** "ready", "down", "unknown" or "disconnected". */
    state: string;
    /** "active", "pause" or "drain". */
    availability: string;
    labels: Record<string, string>;
}

/** One container that a service shall run; a failed task stays in the list beside the one that replaces it. */
export interface SwarmTask {
    id: string;
    /** 0 in a global service. */
    slot: number;
    /** "" before it is placed. */
    nodeId: string;
    /** Without the digest. */
    image: string;
    /** Equal for tasks that were made from the same settings of their service. */
    template: string;
    /** "pending", "preparing", "running", "failed", "rejected", "shutdown"... */
    state: string;
    /** What the swarm wants it to be: "running", "shutdown"... */
    desired: string;
    /** The engine's own words, else "". */
    error: string;
    exitCode: number;
    /** "" before there is a container. */
    containerId: string;
    /** RFC 3339, UTC. */
    created: string;
}

export interface DockerEvent {
    /** "container", "image", "network", "volume", "builder"... */
    type: string;
    /** "create", "start", "die", "destroy", "tag", "pull"... */
    action: string;
    id: string;
    attributes: Record<string, string>;
    /** Milliseconds since 1970, guest clock. */
    time: number;
}

/**
 * Lookups by name or id return undefined if there is no such thing; every other refusal rejects with "docker.refused"
 * and the engine's own words.
 */
export interface Docker {
    ping(signal?: AbortSignal): Promise<boolean>;
    readonly containers: {
        list(options?: { all?: boolean; signal?: AbortSignal }): Promise<ContainerSummary[]>;
        inspect(nameOrId: string, signal?: AbortSignal): Promise<ContainerDetails | undefined>;
        /** The last `tail` lines (default 20), standard output and standard error together. */
        logs(nameOrId: string, options?: { tail?: number; signal?: AbortSignal }): Promise<string>;
    };
    readonly images: {
        list(signal?: AbortSignal): Promise<ImageSummary[]>;
        inspect(ref: string, signal?: AbortSignal): Promise<ImageDetails | undefined>;
        history(ref: string, signal?: AbortSignal): Promise<{ createdBy: string; bytes: number; empty: boolean }[]>;
    };
    readonly networks: {
        list(signal?: AbortSignal): Promise<NetworkDetails[]>;
        inspect(name: string, signal?: AbortSignal): Promise<NetworkDetails | undefined>;
    };
    readonly volumes: {
        list(signal?: AbortSignal): Promise<VolumeDetails[]>;
        inspect(name: string, signal?: AbortSignal): Promise<VolumeDetails | undefined>;
    };
    readonly swarm: {
        role(signal?: AbortSignal): Promise<SwarmRole>;
        nodes(signal?: AbortSignal): Promise<SwarmNode[]>;
        services(signal?: AbortSignal): Promise<SwarmService[]>;
        tasks(serviceId: string, signal?: AbortSignal): Promise<SwarmTask[]>;
    };
    /** Follows the engine's event stream, and follows it again when the engine restarts. */
    events(onEvent: (event: DockerEvent) => void, onError?: (error: unknown) => void): Stop;
}
