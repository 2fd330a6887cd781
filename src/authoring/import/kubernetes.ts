/** Lessons that need Kubernetes. They get the cluster, and the report says what they use that it lacks. */
import type { LessonDraft } from "./draft";
import { lackedBy } from "./kubernetes-lacks";
import { atCommandStart } from "./outside";
import type { Code } from "./prose";
import type { ImportReport, Place } from "./report";

const tools = atCommandStart(
    "kubectl|kubeadm|helm|minikube|microk8s(?:\\.\\w+)?|k3s|k3d|k0s|istioctl|kind(?= create)|" +
        "(?:k|oc)(?= (?:get|apply|create|run|describe|delete|logs|login|-n)\\b)",
);

/** `machine`: what the source asks to run on. Many ask for a cluster and then use only Docker, which works here. */
export function kubernetesNeed(
    texts: readonly Code[],
    machine?: { image: string; place: Place },
): LessonDraft["kubernetes"] {
    const cluster = machine !== undefined && /kube|k3s|k8s|openshift/i.test(machine.image);
    const used = texts.filter(({ runs }) => runs || cluster);
    const lacks = lackedBy(texts, machine);
    for (const { text, place } of used) {
        for (const [index, line] of text.split("\n").entries()) {
            const tool = /^\s*#/.test(line) ? undefined : tools.exec(line)?.[1];
            if (tool !== undefined)
                return { place: { file: place.file, line: place.line + index }, because: `it runs ${tool}`, lacks };
        }
    }
    if (!cluster || texts.some(({ text }) => /\bdocker[ -]/.test(text))) return undefined;
    return { place: machine.place, because: `it asks for the machine "${machine.image}"`, lacks };
}

export function reportKubernetes(draft: LessonDraft, report: ImportReport): void {
    if (!draft.kubernetes) return;
    const { place, because, lacks } = draft.kubernetes;
    report.add(
        "import.needs-kubernetes",
        place,
        `"${draft.title}" needs Kubernetes: ${because}. It got \`cluster: { kubernetes: true }\`: one node named drydock, with kubectl.`,
        "Try it with `solve`. Only Drydock's own course has prebuilt checkpoints, so the cluster's setup takes minutes for each student.",
    );
    for (const { what, instead, place } of lacks)
        report.add("import.left-out", place, `This needs ${what}, which the Kubernetes cluster lacks.`, instead);
    if (lacks.length === 0) return;
    const list = [...new Set(lacks.map(({ what }) => what))].join(", ");
    draft.introduction = `> **Some steps may not work here.** The Kubernetes cluster lacks: ${list}.\n\n${draft.introduction}`;
}
