/** What the engine says about its swarm: its part in it, and, to a manager, nodes, services and tasks. */
import * as v from "valibot";
import type { PortBinding, SwarmNode, SwarmRole, SwarmService, SwarmTask } from "./docker";

const list = <T extends v.GenericSchema>(item: T) => v.nullish(v.array(item), []);
const text = v.nullish(v.string(), "");
const whole = v.nullish(v.number(), 0);
const labels = v.nullish(v.record(v.string(), v.string()), {});

export const info = v.object({
    Swarm: v.nullish(v.object({ LocalNodeState: text, ControlAvailable: v.nullish(v.boolean(), false) })),
});

const port = v.object({
    Protocol: v.nullish(v.picklist(["tcp", "udp", "sctp"]), "tcp"),
    TargetPort: v.number(),
    PublishedPort: v.optional(v.number()),
});

export const nodeList = v.array(
    v.object({
        ID: v.string(),
        Spec: v.object({ Role: text, Availability: text, Labels: labels }),
        Description: v.nullish(v.object({ Hostname: text })),
        Status: v.object({ State: text }),
    }),
);

export const serviceList = v.array(
    v.object({
        ID: v.string(),
        Spec: v.object({
            Name: v.string(),
            Labels: labels,
            TaskTemplate: v.object({
                ContainerSpec: v.nullish(
                    v.object({ Image: text, Env: list(v.string()), Secrets: list(v.object({ SecretName: text })) }),
                ),
                Placement: v.nullish(v.object({ Constraints: list(v.string()) })),
            }),
            Mode: v.nullish(v.object({ Replicated: v.nullish(v.object({ Replicas: whole })) })),
        }),
        Endpoint: v.nullish(v.object({ Ports: list(port) })),
        UpdateStatus: v.nullish(v.object({ State: text })),
    }),
);

export const taskList = v.array(
    v.object({
        ID: v.string(),
        CreatedAt: text,
        Slot: whole,
        NodeID: text,
        Spec: v.nullish(v.looseObject({ ContainerSpec: v.nullish(v.looseObject({ Image: text })) })),
        DesiredState: v.string(),
        Status: v.object({
            State: v.string(),
            Err: text,
            ContainerStatus: v.nullish(v.object({ ContainerID: text, ExitCode: whole })),
        }),
    }),
);

export function toRole({ Swarm: swarm }: v.InferOutput<typeof info>): SwarmRole {
    if (swarm?.LocalNodeState !== "active") return "none";
    return swarm.ControlAvailable ? "manager" : "worker";
}

export const toNode = (raw: v.InferOutput<typeof nodeList>[number]): SwarmNode => ({
    id: raw.ID,
    name: raw.Description?.Hostname ?? "",
    role: raw.Spec.Role,
    state: raw.Status.State,
    availability: raw.Spec.Availability,
    labels: raw.Spec.Labels,
});

/** The engine adds the digest that the registry gave. */
const withoutDigest = (image = ""): string => image.replace(/@.*$/, "");

function toVariable(entry: string): [name: string, value: string] {
    const [name = "", ...value] = entry.split("=");
    return [name, value.join("=")];
}

export function toService(raw: v.InferOutput<typeof serviceList>[number]): SwarmService {
    const { Spec: spec } = raw;
    const { ContainerSpec: container, Placement: placement } = spec.TaskTemplate;
    return {
        id: raw.ID,
        name: spec.Name,
        image: withoutDigest(container?.Image),
        replicas: spec.Mode?.Replicated?.Replicas,
        ports: (raw.Endpoint?.Ports ?? []).map((one): PortBinding => ({
            containerPort: one.TargetPort,
            protocol: one.Protocol,
            hostPort: one.PublishedPort,
            hostAddress: undefined,
        })),
        stack: spec.Labels["com.docker.stack.namespace"],
        env: Object.fromEntries((container?.Env ?? []).map(toVariable)),
        secrets: (container?.Secrets ?? []).map(one => one.SecretName),
        constraints: placement?.Constraints ?? [],
        update: raw.UpdateStatus?.State ?? "",
    };
}

export const toTask = (raw: v.InferOutput<typeof taskList>[number]): SwarmTask => ({
    id: raw.ID,
    slot: raw.Slot,
    nodeId: raw.NodeID,
    image: withoutDigest(raw.Spec?.ContainerSpec?.Image),
    template: JSON.stringify(raw.Spec ?? {}),
    state: raw.Status.State,
    desired: raw.DesiredState,
    error: raw.Status.Err,
    exitCode: raw.Status.ContainerStatus?.ExitCode ?? 0,
    containerId: raw.Status.ContainerStatus?.ContainerID ?? "",
    created: raw.CreatedAt,
});
