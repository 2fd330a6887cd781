/** Runs a `kubernetes` check. The page loads this with the first one. */
import { DrydockError } from "../../../../shared/errors";
import { msg, sentences } from "../../../../shared/i18n/message";
import type { CheckContext, CheckResult } from "../../check";
import { pass } from "../../outcome";
import { gravest, poll, transient, type Finding, type Problem } from "../../within";
import { Api, NO_ANSWER } from "./api";
import { claimProblem } from "./claim";
import { fail } from "./failures";
import { isTerminating, podCount, type ApiObject, type Kind } from "./objects";
import { podsProblem } from "./pod";
import { missing, stillThere } from "./presence";
import { podsBehind, serviceProblem } from "./service";
import { fieldsProblem, imageProblem } from "./settings";
import { subjectOf, type KubernetesSpec } from "./spec";
import { describe } from "./words";
import { countsOf, jobProblem, podsAreChanging, workloadProblem } from "./workload";

export const run = (spec: KubernetesSpec, context: CheckContext): Promise<CheckResult> =>
    poll(spec.within, context.signal, () => look(spec, new Api(context, spec.namespace)).catch(noCluster));

function noCluster(thrown: unknown): Problem {
    if (!(thrown instanceof DrydockError) || thrown.code !== NO_ANSWER) throw thrown;
    return transient(
        fail("kubernetes.no-cluster", {
            message: msg(
                "Kubernetes is not responding. Wait until `kubectl get nodes` works, because it may be starting. Its logs are in /var/log/kubernetes.",
            ),
            expected: msg("a running cluster"),
            found: msg("no answer"),
            excerpt: thrown.message,
        }),
    );
}

async function look(spec: KubernetesSpec, api: Api): Promise<Finding> {
    const { kind, name } = spec;
    const all =
        name === undefined
            ? await api.all(kind, spec.selector)
            : [await api.get(kind, name)].filter(one => one !== undefined);
    const objects = all.filter(one => !isTerminating(one));
    if (spec.exists === false) {
        const left = objects[0] ?? all[0];
        return left ? stillThere(spec, left, api) : pass(msg("There is no {object}.", { object: subjectOf(spec) }));
    }
    if (objects.length === 0 && !(kind === "Pod" && spec.replicas === 0)) return missing(spec, api);
    const problem = kind === "Pod" ? await problemOfPods(spec, objects, api) : await problemOfEach(spec, objects, api);
    return problem ?? pass(msg("Found {object}.", { object: describe(spec) }));
}

const settingsProblem = (spec: KubernetesSpec, object: ApiObject, api: Api): Problem | undefined =>
    imageProblem(spec, object, api) ?? fieldsProblem(spec, object, api);

async function problemOfPods(spec: KubernetesSpec, pods: ApiObject[], api: Api): Promise<Problem | undefined> {
    const wrong = gravest([...pods.map(pod => settingsProblem(spec, pod, api)), matchProblem(spec, pods.length, api)]);
    // a controller may be replacing these Pods
    const problem = wrong && !wrong.transient ? transient(wrong, await podsAreChanging(api)) : wrong;
    if (!spec.ready || (problem && !problem.transient)) return problem;
    return gravest([problem, await podsProblem(pods, api)]);
}

async function problemOfEach(spec: KubernetesSpec, objects: ApiObject[], api: Api): Promise<Problem | undefined> {
    const problems: (Problem | undefined)[] = [];
    for (const object of objects) {
        const wrong = settingsProblem(spec, object, api);
        const counted = await replicasProblem(spec, object, api);
        // what keeps a Service from its Pods says more than their number
        const early = gravest([wrong, spec.kind === "Service" ? undefined : counted]);
        if (early && !early.transient) return early;
        problems.push(spec.ready ? await readyProblem(spec.kind, object, api) : undefined, wrong, counted);
    }
    return gravest(problems);
}

async function readyProblem(kind: Kind, object: ApiObject, api: Api): Promise<Problem | undefined> {
    if (kind === "Service") return serviceProblem(object, api);
    if (kind === "Job") return jobProblem(object, api);
    if (kind === "PersistentVolumeClaim") return claimProblem(object, api);
    const workloads: Kind[] = ["Deployment", "ReplicaSet", "StatefulSet", "DaemonSet"];
    return workloads.includes(kind) ? workloadProblem(kind, object, api) : undefined;
}

function matchProblem(spec: KubernetesSpec, found: number, api: Api): Problem | undefined {
    if (spec.replicas === undefined || found === spec.replicas) return undefined;
    const { kind, selector } = spec;
    const pods = podCount(spec.replicas);
    const wanted =
        kind === "Service"
            ? msg("{pods} behind the {service}", { pods, service: subjectOf(spec) })
            : selector === undefined
              ? pods
              : msg("{pods} with the labels {selector}", { pods, selector });
    return fail("kubernetes.wrong-replicas", {
        message: msg(
            "This step asks for {wanted}, but {found, plural, =0 {there are none} one {there is one} other {there are #}}. {command} lists them.",
            { wanted, found, command: api.kubectl("get", "pods", "--show-labels") },
        ),
        expected: pods,
        found: podCount(found),
    });
}

async function replicasProblem(spec: KubernetesSpec, object: ApiObject, api: Api): Promise<Problem | undefined> {
    const { kind, replicas } = spec;
    if (replicas === undefined) return undefined;
    if (kind === "Service") {
        const problem = matchProblem(spec, (await podsBehind(object, api)).length, api);
        return problem && transient(problem, await podsAreChanging(api));
    }
    const { wanted } = countsOf(kind, object);
    if (wanted === replicas) return undefined;
    const { name } = object.metadata;
    const advice =
        kind === "DaemonSet"
            ? msg("It has one on each node that its Pods may run on.")
            : msg("Change `replicas` in the manifest and apply that, or run {command}.", {
                  command: api.kubectl("scale", `${kind.toLowerCase()}/${name}`, "--replicas", String(replicas)),
              });
    return transient(
        fail("kubernetes.wrong-replicas", {
            message: sentences(
                msg("The {kind} {name} is set to run {pods}, but this step asks for {replicas}.", {
                    kind,
                    name,
                    pods: podCount(wanted),
                    replicas,
                }),
                advice,
            ),
            expected: podCount(replicas),
            found: podCount(wanted),
        }),
        // its controller has not counted the nodes yet
        kind === "DaemonSet" && object.status?.observedGeneration === undefined,
    );
}
