/** What a `kubernetes` check looks for, in a student's words. */
import { msg, type Translatable } from "../../../../shared/i18n/message";
import { podCount } from "./objects";
import { subjectOf, type KubernetesSpec } from "./spec";

export function describe(spec: KubernetesSpec): Translatable {
    const { exists, name, image, replicas } = spec;
    const object = subjectOf(spec);
    if (exists === false) return msg("no {object}", { object }, "Kubernetes object");
    const one =
        name === undefined
            ? msg("a {object}", { object }, "Kubernetes object")
            : msg("the {object}", { object }, "Kubernetes object");
    const made = image === undefined ? one : msg("{object} from {image}", { object: one, image });
    return replicas === undefined ? made : msg("{object} ({pods})", { object: made, pods: podCount(replicas) });
}
