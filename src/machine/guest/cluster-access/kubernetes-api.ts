import type { Address } from "../../agent/agent";

/** Kubernetes' API as plain HTTP, with the administrator's rights. Requests must name the host `localhost`. */
export const kubernetesSocket = { network: "unix", path: "/run/kubernetes-api.sock" } as const satisfies Address;
