/** Reads from Kubernetes' API through the agent. */
import type { Agent } from "../../../machine/agent/agent";
import { DrydockError } from "../../../shared/errors";
import { kubernetesSocket } from "../../../shared/domain/kubernetes-api";
import { msg } from "../../../shared/i18n/message";

export interface KubernetesGuest {
    agent: Pick<Agent, "http">;
}

/** Rejects with "lab.kubernetes-not-found" on 404, and with "lab.kubernetes-refused" on any other failure status. */
export async function get({ agent }: KubernetesGuest, path: string, signal: AbortSignal): Promise<Response> {
    const request = new Request(`http://localhost${path}`, { headers: { Accept: "application/json" }, signal });
    const response = await agent.http(kubernetesSocket, request);
    if (response.ok) return response;
    await response.body?.cancel();
    throw new DrydockError(
        response.status === 404 ? "lab.kubernetes-not-found" : "lab.kubernetes-refused",
        msg("The Kubernetes API returned status {status} for {path}.", { status: response.status, path }),
        msg("Try again."),
    );
}
