/**
 * Kubernetes' API as plain HTTP, with the administrator's rights. Requests must name the host `localhost`. The check
 * kinds read the same address from machine/guest/cluster-access/kubernetes-api.ts; a test keeps the two equal.
 */
export const kubernetesSocket = { network: "unix", path: "/run/kubernetes-api.sock" } as const;
