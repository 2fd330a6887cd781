/** The fields of a `kubernetes` check. */
import * as v from "valibot";
import { msg, type Translatable } from "../../../../shared/i18n/message";
import { count, flag, text } from "../../fields";
import { within } from "../../within";
import { resources, type Kind } from "./objects";

const replicated: readonly Kind[] = ["Pod", "Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Service"];
const withContainers: readonly Kind[] = [
    "Pod",
    "Deployment",
    "ReplicaSet",
    "StatefulSet",
    "DaemonSet",
    "Job",
    "CronJob",
];

const named = (form: RegExp, description: string) =>
    v.pipe(
        v.string(),
        v.regex(form, "must be a name that Kubernetes accepts, such as web-1"),
        v.description(description),
    );

const path = v.pipe(
    v.string(),
    v.regex(/^[^.[\]\s]+(\.[^.[\]\s]+|\[\d+\])*$/, "must be a path such as spec.ports[0].port"),
);

export const schema = v.pipe(
    v.strictObject({
        kind: v.pipe(v.picklist(Object.keys(resources) as Kind[]), v.description("The kind of the object.")),
        name: v.optional(named(/^[a-z0-9]([a-z0-9.:-]{0,251}[a-z0-9])?$/, "Its name.")),
        selector: v.optional(
            text(
                "Labels in place of a name: `app=web`. At least one object must match, and all that do are checked. Without name and selector: all of that kind.",
            ),
        ),
        namespace: v.optional(
            named(/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/, "Its namespace. Default: `default`."),
            "default",
        ),
        exists: v.optional(flag("false: there must be no such object, not even one that is terminating.")),
        ready: v.optional(
            flag(
                "By default a Pod must be ready, a workload rolled out, a Job complete, a PersistentVolumeClaim bound, and a Service must lead to a ready Pod. false: none of this is checked.",
            ),
            true,
        ),
        replicas: v.optional(count("The replicas of a workload; for Pod and Service, how many Pods match.")),
        image: v.optional(text("The image of one of its containers.")),
        fields: v.optional(
            v.pipe(
                v.record(path, v.union([v.string(), v.number(), v.boolean()])),
                v.description(
                    'Values by their path in `kubectl get -o yaml`: `{ "spec.ports[0].port": 80 }`. true: it is present, and not false. false: it is absent, or false. Requests, limits and quotas may be in any unit. The data of a Secret is compared in base64, and never shown.',
                ),
            ),
        ),
        within,
    }),
    v.check(spec => spec.name === undefined || spec.selector === undefined, "takes a name or a selector, not both"),
    v.check(
        spec => spec.replicas === undefined || replicated.includes(spec.kind),
        `takes replicas only for ${replicated.join(", ")}`,
    ),
    v.check(
        spec => spec.image === undefined || withContainers.includes(spec.kind),
        `takes an image only for ${withContainers.join(", ")}`,
    ),
);

export type KubernetesSpec = v.InferOutput<typeof schema>;

/** "Deployment web", "Pod with the labels app=web in the namespace shop" */
export function subjectOf({ kind, name, selector, namespace }: KubernetesSpec): Translatable {
    const named = name === undefined ? kind : `${kind} ${name}`;
    const object =
        selector === undefined ? named : msg("{object} with the labels {selector}", { object: named, selector });
    return namespace === "default" || kind === "Namespace"
        ? object
        : msg("{object} in the namespace {namespace}", { object, namespace });
}
