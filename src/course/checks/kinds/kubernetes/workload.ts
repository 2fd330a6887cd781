/** Whether a Deployment, ReplicaSet, StatefulSet or DaemonSet has rolled out, and whether a Job has completed. */
import { msg, sentences } from "../../../../shared/i18n/message";
import { adviceFromLog } from "../../explain/app-log";
import { reworded, textsOf } from "../../outcome";
import { transient, type Problem } from "../../within";
import type { Api } from "./api";
import { fail } from "./failures";
import { conditionOf, isOwnedBy, type ApiObject, type Kind } from "./objects";
import { failedLog, podsProblem } from "./pod";

/** Numbers of Pods. None of them includes Pods that are terminating. */
export function countsOf(kind: Kind, { spec, status = {} }: ApiObject) {
    if (kind === "DaemonSet")
        return {
            wanted: status.desiredNumberScheduled ?? 0,
            all: status.currentNumberScheduled ?? 0,
            updated: status.updatedNumberScheduled ?? 0,
            available: status.numberAvailable ?? 0,
        };
    const all = status.replicas ?? 0;
    const updated = kind === "ReplicaSet" ? all : (status.updatedReplicas ?? 0);
    return { wanted: spec?.replicas ?? 1, all, updated, available: status.availableReplicas ?? 0 };
}

/** Until then the status is that of the previous spec. */
const isObserved = ({ metadata, status }: ApiObject) => (status?.observedGeneration ?? 0) >= (metadata.generation ?? 0);

export function isRolledOut(kind: Kind, workload: ApiObject): boolean {
    const { wanted, all, updated, available } = countsOf(kind, workload);
    return isObserved(workload) && [all, updated, available].every(count => count === wanted);
}

const revisionOf = (object: ApiObject) =>
    Number(object.metadata.annotations?.["deployment.kubernetes.io/revision"] ?? 0);

const ownedBy = async (owner: ApiObject, kind: Kind, api: Api) =>
    (await api.list(kind)).filter(one => isOwnedBy(one, owner));

/** Of a Deployment only those of the newest ReplicaSet: the old ones may be what the student has just corrected. */
async function newestPods(kind: Kind, workload: ApiObject, api: Api): Promise<ApiObject[]> {
    if (kind !== "Deployment") return ownedBy(workload, "Pod", api);
    const [newest] = (await ownedBy(workload, "ReplicaSet", api)).sort((a, b) => revisionOf(b) - revisionOf(a));
    return newest ? ownedBy(newest, "Pod", api) : [];
}

export async function workloadProblem(kind: Kind, workload: ApiObject, api: Api): Promise<Problem | undefined> {
    if (isRolledOut(kind, workload)) return undefined;
    const { name } = workload.metadata;
    const { wanted, all, updated, available } = countsOf(kind, workload);
    const target = `${kind.toLowerCase()}/${name}`;
    const common = {
        expected: msg(
            "{wanted, plural, =0 {no Pods up to date and ready} one {one Pod up to date and ready} other {# Pods up to date and ready}}",
            { wanted },
        ),
        found: msg("{updated} up to date, {available} ready", { updated, available }),
    };
    const replacing = updated < all;
    if (isObserved(workload)) {
        const refused = conditionOf(workload, "ReplicaFailure");
        if (refused)
            return fail("kubernetes.config-error", {
                ...common,
                message: msg(
                    "The {kind} {name} cannot create its Pods; the reason is below. Fix that, and it will retry automatically.",
                    { kind, name },
                ),
                excerpt: refused.message,
            });
        if (workload.spec?.paused && replacing)
            return fail("kubernetes.rolling-out", {
                ...common,
                message: msg("The rollout of the {kind} {name} is paused. Continue it with {command}.", {
                    kind,
                    name,
                    command: api.kubectl("rollout", "resume", target),
                }),
            });
        const problem = await podsProblem(await newestPods(kind, workload, api), api);
        if (problem && problem.code !== "kubernetes.starting")
            return reworded(
                problem,
                sentences(
                    replacing
                        ? msg("The rollout of the {kind} {name} is stalled.", { kind, name })
                        : msg("The {kind} {name} is not ready.", { kind, name }),
                    textsOf(problem).message,
                ),
            );
    }
    return transient(
        replacing || all > wanted
            ? fail("kubernetes.rolling-out", {
                  ...common,
                  message: msg("The {kind} {name} still has old Pods. Wait a moment; {command} shows its progress.", {
                      kind,
                      name,
                      command: api.kubectl("get", "pods"),
                  }),
              })
            : fail("kubernetes.starting", {
                  ...common,
                  message: msg(
                      "The {kind} {name} is still starting its Pods. Wait a moment; {command} shows their progress.",
                      { kind, name, command: api.kubectl("get", "pods") },
                  ),
              }),
    );
}

export async function jobProblem(job: ApiObject, api: Api): Promise<Problem | undefined> {
    if (conditionOf(job, "Complete")) return undefined;
    const { name } = job.metadata;
    const pods = await ownedBy(job, "Pod", api);
    const failed = conditionOf(job, "Failed");
    if (failed) {
        const pod = pods.find(one => one.status?.phase === "Failed");
        const log = pod ? await failedLog(pod, api) : "";
        return fail("kubernetes.job-failed", {
            message: sentences(
                msg(
                    "The Job {name} has failed and will not be retried. Read {command}, correct the cause, then delete the Job and create it again.",
                    { name, command: api.kubectl("logs", `job/${name}`) },
                ),
                adviceFromLog(log),
            ),
            expected: "Complete",
            found: failed.reason ?? "Failed",
            excerpt: `${log}\n${failed.message ?? ""}`.trim(),
        });
    }
    // a Job replaces a failed Pod until it gives up
    const active = pods.filter(one => !["Succeeded", "Failed"].includes(one.status?.phase ?? ""));
    return (
        (await podsProblem(active, api)) ??
        transient(
            fail("kubernetes.starting", {
                message: msg("The Job {name} has not completed yet. Wait a moment; {command} shows its progress.", {
                    name,
                    command: api.kubectl("get", "jobs"),
                }),
                expected: "Complete",
                found: "Running",
            }),
        )
    );
}

/** Whether a controller is about to make, replace or remove Pods in the namespace. */
export async function podsAreChanging(api: Api): Promise<boolean> {
    for (const kind of ["Deployment", "ReplicaSet", "StatefulSet", "DaemonSet"] as const)
        if ((await api.list(kind)).some(one => !isRolledOut(kind, one))) return true;
    return false;
}
