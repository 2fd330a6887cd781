/** The check kind `kubernetes`: an object of the lesson's cluster, its fields, and whether it works. */
import { inEnglish } from "../../../../shared/i18n/translate";
import type { CheckKind } from "../../check";
import { loadPart } from "../../part";
import { withinLimit } from "../../within";
import { kubernetesFailures } from "./failures";
import { schema, subjectOf, type KubernetesSpec } from "./spec";
import { describe } from "./words";

export const kubernetes: CheckKind<KubernetesSpec> = {
    name: "kubernetes",
    summary: "An object of the Kubernetes cluster: its fields, and whether it is ready. Terminating Pods do not count.",
    schema,
    failures: kubernetesFailures,
    describe,
    about: spec => inEnglish(subjectOf(spec)),
    limit: withinLimit,
    run: async (spec, context) => (await loadPart(import("./run"))).run(spec, context),
};
