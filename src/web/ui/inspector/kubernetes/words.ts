import { t } from "../../../../shared/i18n/translate";
import type { Labels, Pod, Service } from "../../../../sandbox/inspector/kubernetes/objects";

/** "app=web,tier=front", as `kubectl get -l` takes it. */
export const selectorWords = (selector: Labels): string =>
    Object.entries(selector)
        .map(([key, value]) => `${key}=${value}`)
        .join(",");

export const portWords = ({ port, protocol, targetPort, nodePort }: Service["ports"][number]): string =>
    nodePort === undefined
        ? t("port {port}/{protocol} → target port {targetPort}", { port, protocol, targetPort })
        : t("port {port}/{protocol} → target port {targetPort}, node port {nodePort}", {
              port,
              protocol,
              targetPort,
              nodePort,
          });

export const podWords = ({ ready, containers, restarts }: Pod): string =>
    t("{ready}/{containers} ready, {restarts, plural, one {# restart} other {# restarts}}", {
        ready,
        containers,
        restarts,
    });

/** Statuses that a healthy Pod passes through. */
const PASSING =
    /^(Pending|SchedulingGated|ContainerCreating|PodInitializing|Init:\d+\/\d+|Running|NotReady|Terminating)$/;

export function healthOf({ status, ready, containers }: Pod): "ready" | "completed" | "waiting" | "failing" {
    if (status === "Running" && ready === containers) return "ready";
    if (status === "Completed" || status === "Succeeded") return "completed";
    return PASSING.test(status) ? "waiting" : "failing";
}
