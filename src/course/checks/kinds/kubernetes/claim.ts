/** Why a PersistentVolumeClaim has no volume. */
import { msg, sentences } from "../../../../shared/i18n/message";
import { transient, type Problem } from "../../within";
import type { Api } from "./api";
import { fail } from "./failures";
import type { ApiObject } from "./objects";

export async function claimProblem(claim: ApiObject, api: Api): Promise<Problem | undefined> {
    const phase = claim.status?.phase ?? "Pending";
    if (phase === "Bound") return undefined;
    const { name } = claim.metadata;
    const [event] = await api.events(claim);
    const mounts = (pod: ApiObject) => pod.spec?.volumes?.some(one => one.persistentVolumeClaim?.claimName === name);
    const unused = event?.reason === "WaitForFirstConsumer" && !(await api.list("Pod")).some(mounts);
    const stuck = phase === "Lost" || /Failed|Mismatch/.test(event?.reason ?? "");
    const advice = unused
        ? msg("It gets one only when a Pod mounts it: create that Pod.")
        : stuck
          ? msg("Compare its class, size and access modes in {command} with `kubectl get storageclass,pv`.", {
                command: api.kubectl("describe", "pvc", name),
            })
          : msg("Wait a moment; {command} shows its progress.", { command: api.kubectl("describe", "pvc", name) });
    return transient(
        fail("kubernetes.unbound", {
            message: sentences(msg("The PersistentVolumeClaim {name} has no volume.", { name }), advice),
            expected: "Bound",
            found: phase,
            excerpt: event?.message,
        }),
        !unused && !stuck,
    );
}
