import type { Labels, Pod, Service } from "../../../../sandbox/inspector/kubernetes/objects";

/** "app=web,tier=front", as `kubectl get -l` takes it. */
export const selectorWords = (selector: Labels): string =>
    Object.entries(selector)
        .map(([key, value]) => `${key}=${value}`)
        .join(",");

export const portWords = ({ port, protocol, targetPort, nodePort }: Service["ports"][number]): string =>
    `port ${port}/${protocol} → target port ${targetPort}${nodePort === undefined ? "" : `, node port ${nodePort}`}`;

export const podWords = ({ ready, containers, restarts }: Pod): string =>
    `${ready}/${containers} ready, ${restarts} ${restarts === 1 ? "restart" : "restarts"}`;

/** Statuses that a healthy Pod passes through. */
const PASSING =
    /^(Pending|SchedulingGated|ContainerCreating|PodInitializing|Init:\d+\/\d+|Running|NotReady|Terminating)$/;

export function healthOf({ status, ready, containers }: Pod): "ready" | "completed" | "waiting" | "failing" {
    if (status === "Running" && ready === containers) return "ready";
    if (status === "Completed" || status === "Succeeded") return "completed";
    return PASSING.test(status) ? "waiting" : "failing";
}
