/** A manager's lists of nodes and tasks, and what the panel shows of them. */
import * as v from "valibot";
import type { Host } from "../../../shared/domain/hosts";
import type { SwarmHost, Task } from "./swarm";

export const nodesReply = v.array(
    v.object({
        ID: v.string(),
        CreatedAt: v.string(),
        Spec: v.object({ Role: v.picklist(["manager", "worker"]), Availability: v.string() }),
        Description: v.optional(v.object({ Hostname: v.optional(v.string()) })),
        Status: v.object({ State: v.optional(v.string(), "unknown") }),
        ManagerStatus: v.optional(v.object({ Leader: v.optional(v.boolean()), Reachability: v.optional(v.string()) })),
    }),
);

export const tasksReply = v.array(
    v.object({
        ID: v.string(),
        CreatedAt: v.string(),
        ServiceID: v.optional(v.string(), ""),
        Slot: v.optional(v.number()),
        NodeID: v.optional(v.string()),
        DesiredState: v.string(),
        Status: v.object({ State: v.string(), Err: v.optional(v.string()) }),
    }),
);

export const servicesReply = v.array(v.object({ ID: v.string(), Spec: v.object({ Name: v.string() }) }));

type ListedTask = v.InferOutput<typeof tasksReply>[number];

export interface Listing {
    nodes: v.InferOutput<typeof nodesReply>;
    tasks: readonly ListedTask[];
    /** Names by id. */
    services: ReadonlyMap<string, string>;
}

const FAILED = ["failed", "rejected"];
const ENDED = [...FAILED, "complete", "shutdown", "remove", "orphaned"];

const newestFirst = (one: { CreatedAt: string }, other: { CreatedAt: string }) =>
    Date.parse(other.CreatedAt) - Date.parse(one.CreatedAt);
const isWanted = ({ DesiredState }: ListedTask) => !["shutdown", "remove"].includes(DesiredState);
const slotOf = ({ ServiceID, Slot, NodeID }: ListedTask) => `${ServiceID}.${Slot ?? NodeID}`;

/** undefined if the host is not listed. One that left and joined again is listed twice; the newer entry counts. */
export function hostIn(listing: Listing, name: Host): SwarmHost | undefined {
    const [node] = listing.nodes.filter(({ Description }) => Description?.Hostname === name).sort(newestFirst);
    if (!node) return undefined;
    const { ID, Spec, Status, ManagerStatus } = node;
    return {
        name,
        role: ManagerStatus?.Leader ? "leader" : Spec.Role,
        node: {
            state: Status.State,
            availability: Spec.Availability,
            unreachable: ManagerStatus?.Reachability === "unreachable",
        },
        tasks: tasksOn(listing, ID),
    };
}

export const unplacedIn = (listing: Listing): Task[] => tasksOn(listing, undefined).filter(task => !task.unwanted);

/** Of a slot's history only the last failure is shown, and only until one of its tasks runs as it should. */
function tasksOn({ tasks, services }: Listing, node: string | undefined): Task[] {
    const isShown = (task: ListedTask) => {
        if (isWanted(task) || !ENDED.includes(task.Status.State)) return true;
        const slot = tasks.filter(other => slotOf(other) === slotOf(task)).sort(newestFirst);
        if (slot.some(other => isWanted(other) && other.Status.State === "running")) return false;
        return task === slot.find(({ Status }) => FAILED.includes(Status.State));
    };
    return tasks
        .filter(task => task.NodeID === node && services.has(task.ServiceID) && isShown(task))
        .map(task => ({
            id: task.ID,
            name: [services.get(task.ServiceID), task.Slot].filter(part => part !== undefined).join("."),
            state: task.Status.State,
            unwanted: !isWanted(task) && !ENDED.includes(task.Status.State),
            error: task.Status.Err,
        }))
        .sort((one, other) => one.name.localeCompare(other.name, "en", { numeric: true }));
}
