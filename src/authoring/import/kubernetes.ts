/** Lessons that need Kubernetes. The importer gives them no cluster, so the report and the lesson itself say so. */
import type { LessonDraft } from "./draft";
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
    for (const { text, place, runs } of texts) {
        if (!runs && !cluster) continue;
        for (const [index, line] of text.split("\n").entries()) {
            const tool = /^\s*#/.test(line) ? undefined : tools.exec(line)?.[1];
            if (tool !== undefined)
                return { place: { file: place.file, line: place.line + index }, because: `it runs ${tool}` };
        }
    }
    if (!cluster || texts.some(({ text }) => /\bdocker[ -]/.test(text))) return undefined;
    return { place: machine.place, because: `it asks for the machine "${machine.image}"` };
}

export function warnOfKubernetes(draft: LessonDraft, report: ImportReport): void {
    if (!draft.kubernetes) return;
    report.add(
        "import.needs-kubernetes",
        draft.kubernetes.place,
        `"${draft.title}" needs Kubernetes: ${draft.kubernetes.because}. The importer sets up no cluster, so the lesson cannot be completed yet.`,
        "If kubectl and one node are enough, add `cluster: { kubernetes: true }` to its front matter, and remove the warning from its summary and introduction.",
    );
    draft.summary = `Needs Kubernetes. ${draft.summary}`;
    draft.introduction = `> **This lesson needs Kubernetes, and has no cluster yet.** You can read it, but you cannot complete it here.\n\n${draft.introduction}`;
}
