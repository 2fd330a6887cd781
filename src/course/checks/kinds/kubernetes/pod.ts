/** Why a Pod is not ready, from its conditions, its containers' statuses and its events. */
import { msg, sentences } from "../../../../shared/i18n/message";
import { adviceFromLog } from "../../explain/app-log";
import { lastLines } from "../../outcome";
import { transient, type Problem } from "../../within";
import type { Api } from "./api";
import { fail } from "./failures";
import { conditionOf, containersOf, type ApiObject, type ContainerStatus } from "./objects";

/** Milliseconds in which a failing probe may only mean that the app is still starting, in an emulated processor. */
const youth = 60_000;

/** Restarts after which a container that runs again is no longer given the benefit of the doubt. */
const fewRestarts = 2;

const expected = msg("a ready Pod");

export const isReady = (pod: ApiObject): boolean => conditionOf(pod, "Ready") !== undefined;

const statusesOf = ({ status }: ApiObject): ContainerStatus[] => [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
];

/** Stops at the first problem that needs the student, because each Pod costs requests. */
export async function podsProblem(pods: readonly ApiObject[], api: Api): Promise<Problem | undefined> {
    const problems: Problem[] = [];
    for (const pod of pods.filter(one => !isReady(one))) {
        const problem = await podProblem(pod, api);
        if (!problem.transient) return problem;
        problems.push(problem);
    }
    return problems.find(one => one.code !== "kubernetes.starting") ?? problems[0];
}

async function podProblem(pod: ApiObject, api: Api): Promise<Problem> {
    const { name } = pod.metadata;
    const describe = api.kubectl("describe", "pod", name);
    const unscheduled = conditionOf(pod, "PodScheduled", "False");
    if (unscheduled)
        return transient(
            fail("kubernetes.pending", {
                message: msg(
                    "The Pod {name} is Pending: the scheduler cannot find a node for it. The reason is below; compare it with the Pod's requests, node selector and volumes in {command}.",
                    { name, command: describe },
                ),
                expected,
                found: "Pending",
                excerpt: unscheduled.message,
            }),
            /unbound immediate|not-ready/.test(unscheduled.message ?? ""),
        );
    for (const container of statusesOf(pod).filter(one => !one.ready)) {
        const problem = (await waitingProblem(pod, container, api)) ?? (await crashProblem(pod, container, api));
        if (problem) return problem;
    }
    const phase = pod.status?.phase ?? "Pending";
    if (phase === "Succeeded" || phase === "Failed")
        return fail("kubernetes.not-ready", {
            message: msg(
                "The Pod {name} has finished, and will not run again. Look at {command}, then delete it and create one that keeps running.",
                { name, command: describe },
            ),
            expected,
            found: phase,
            excerpt: pod.status?.message,
        });
    const events = await api.events(pod);
    const mount = events.find(one => one.reason === "FailedMount" && /not found|non-existent/.test(one.message ?? ""));
    if (mount && phase === "Pending")
        // the event stays when the student has made what was missing, and the kubelet tries again by itself
        return transient(
            configError(pod, "FailedMount", mount.message, api),
            await isThereNow(mount.message ?? "", api),
        );
    const probe = events.find(one => one.reason === "Unhealthy" && /^(Readiness|Startup)/.test(one.message ?? ""));
    const unready = statusesOf(pod).find(one => !one.ready && one.state?.running);
    if (probe && unready) {
        const young = api.now - Date.parse(unready.state?.running?.startedAt ?? "") < youth;
        return transient(
            fail("kubernetes.not-ready", {
                message: sentences(
                    probe.message?.startsWith("Startup")
                        ? msg("The Pod {name} is running, but is not ready: its startup probe fails, as shown below.", {
                              name,
                          })
                        : msg(
                              "The Pod {name} is running, but is not ready: its readiness probe fails, as shown below.",
                              { name },
                          ),
                    young
                        ? msg(
                              "The app may still be starting. If nothing changes, compare the probe in {command} with the port and path that the app serves.",
                              { command: describe },
                          )
                        : msg("Compare the probe in {command} with the port and path that the app serves.", {
                              command: describe,
                          }),
                ),
                expected,
                found: msg("a failing probe"),
                excerpt: probe.message,
            }),
            young,
        );
    }
    return transient(
        fail("kubernetes.starting", {
            message: msg("The Pod {name} is still starting. Wait a moment; {command} shows its progress.", {
                name,
                command: api.kubectl("get", "pods"),
            }),
            expected,
            found: phase,
        }),
    );
}

async function isThereNow(complaint: string, api: Api): Promise<boolean> {
    const [, kind, name] = /(configmap|secret) "([^"]+)" not found/.exec(complaint) ?? [];
    return name !== undefined && (await api.get(kind === "secret" ? "Secret" : "ConfigMap", name)) !== undefined;
}

const configError = ({ metadata: { name } }: ApiObject, found: string, excerpt: string | undefined, api: Api) =>
    fail("kubernetes.config-error", {
        message: msg(
            "The Pod {name} cannot be set up; the reason is below. Often it names a ConfigMap, a Secret or a key that does not exist: create that, or correct the name. {command} shows what the Pod refers to.",
            { name, command: api.kubectl("describe", "pod", name) },
        ),
        expected,
        found,
        excerpt,
    });

async function waitingProblem(pod: ApiObject, container: ContainerStatus, api: Api): Promise<Problem | undefined> {
    const { reason = "", message } = container.state?.waiting ?? {};
    if (/^CreateContainer(Config)?Error$/.test(reason))
        return transient(configError(pod, reason, message, api), await isThereNow(message ?? "", api));
    if (!["ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull"].includes(reason))
        return undefined;
    const image = containersOf(pod).find(one => one.name === container.name)?.image ?? container.image;
    const { name } = pod.metadata;
    return fail("kubernetes.image-pull", {
        message: sentences(
            image === undefined
                ? msg("The Pod {name} cannot pull the image of its container ({reason}).", { name, reason })
                : msg("The Pod {name} cannot pull the image {image} ({reason}).", { name, image, reason }),
            msg("Check its name and tag; if it is your own, `docker image ls` shows whether you have built it."),
        ),
        expected,
        found: reason,
        excerpt: message,
    });
}

async function crashProblem(pod: ApiObject, container: ContainerStatus, api: Api): Promise<Problem | undefined> {
    const { state, lastState, restartCount = 0 } = container;
    const end = state?.terminated ?? lastState?.terminated;
    const backingOff = state?.waiting?.reason === "CrashLoopBackOff";
    if (!end || (end.exitCode === 0 && !backingOff)) return undefined;
    const { name } = pod.metadata;
    const previous = state?.running !== undefined;
    const log = await api.log(pod, container.name, previous);
    const liveness = (await api.events(pod)).find(one => one.reason === "Killing" && /probe/.test(one.message ?? ""));
    const advice =
        end.reason === "OOMKilled"
            ? msg("It used more memory than its limit allows.")
            : liveness
              ? msg("Kubernetes is stopping it because a probe is failing: compare the probe with the app's response.")
              : end.exitCode === 0
                ? msg("Its program must keep running; one-off work belongs in a Job.")
                : adviceFromLog(log);
    const logs = api.kubectl("logs", name, "-c", container.name, ...(previous ? ["--previous"] : []));
    return transient(
        fail("kubernetes.crash-loop", {
            message: sentences(
                pod.spec?.restartPolicy === "Never"
                    ? msg("The container {container} of the Pod {pod} exited with code {code}.", {
                          container: container.name,
                          pod: name,
                          code: end.exitCode,
                      })
                    : msg(
                          "The container {container} of the Pod {pod} exited with code {code}, and Kubernetes is restarting it.",
                          { container: container.name, pod: name, code: end.exitCode },
                      ),
                msg("{command} shows what it printed.", { command: logs }),
                advice,
            ),
            expected,
            found: msg("exit code {code}", { code: end.exitCode }),
            excerpt: lastLines(`${log}\n${end.message ?? ""}`.trim()),
        }),
        // it may have been killed once, or have started before its database
        restartCount <= fewRestarts && !backingOff && pod.spec?.restartPolicy !== "Never",
    );
}

/** The end of what the failed container of a Pod printed. */
export async function failedLog(pod: ApiObject, api: Api): Promise<string> {
    const failed = statusesOf(pod).find(one => one.state?.terminated?.exitCode);
    return failed ? api.log(pod, failed.name, false) : "";
}
