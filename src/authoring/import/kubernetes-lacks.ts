/** What a scenario uses that Drydock's Kubernetes does not have (docs/clusters.md). */
import { atCommandStart } from "./outside";
import type { Place } from "./report";

export interface Lack {
    /** After "This needs". */
    what: string;
    instead: string;
    place: Place;
}

const LEAVE_OUT = "Leave it out, with the checks and hints that need it.";
const NODE_PORT = "Use a Service of type NodePort, which opens in the preview.";

/** A manifest of this kind, or kubectl with one of these resource names. */
const resource = (kind: string, names: string): RegExp =>
    new RegExp(
        `\\bkind:\\s*["']?${kind}\\b|\\b(?:kubectl|k)\\s.*\\b(?:get|create|describe|edit|delete)\\s+(?:${names})(?=[\\s/,]|$)`,
    );

const SECOND_NODE = { what: "a second node", instead: "Rewrite it for the one node, drydock." };

const features: readonly (Omit<Lack, "place"> & { pattern: RegExp })[] = [
    { ...SECOND_NODE, pattern: /\bnode0[1-9]\b|\bkubeadm\s+join\b/ },
    {
        what: "a node named controlplane",
        instead: "Use the name drydock.",
        pattern: /\s(?:nodes?\/)?controlplane(?=\s*$|\s+[^\s$])/,
    },
    {
        what: "Helm",
        instead: "Render the chart with `helm template`, and put the manifests into start/.",
        pattern: atCommandStart("helm"),
    },
    {
        what: "kubeadm",
        instead: "The cluster is running already. Leave out what installs or upgrades it.",
        pattern: atCommandStart("kubeadm"),
    },
    {
        what: "a tool that creates clusters",
        instead: "The cluster is running already, and its Pods can use Docker's images. Leave this out.",
        pattern: atCommandStart("minikube|microk8s(?:\\.\\w+)?|k3s|k3d|k0s|kind(?= (?:create|delete|get|load))"),
    },
    { what: "Istio", instead: LEAVE_OUT, pattern: atCommandStart("istioctl") },
    { what: "the command oc", instead: "Use kubectl.", pattern: atCommandStart("oc") },
    { what: "an Ingress controller", instead: NODE_PORT, pattern: resource("Ingress", "ing|ingress(?:es)?") },
    { what: "a load balancer", instead: NODE_PORT, pattern: /\btype"?[:= ]\s*["']?LoadBalancer\b/ },
    {
        what: "network policies",
        instead: LEAVE_OUT,
        pattern: resource("NetworkPolicy", "netpol|networkpolic(?:y|ies)"),
    },
    { what: "quotas", instead: LEAVE_OUT, pattern: resource("ResourceQuota", "quota|resourcequotas?") },
    {
        what: "metrics",
        instead: LEAVE_OUT,
        pattern: /\b(?:kubectl|k)\s+(?:top|autoscale)\b|\bkind:\s*HorizontalPodAutoscaler\b/,
    },
    {
        what: "a control plane in static Pods",
        instead:
            "Its components are processes of the VM, with logs in /var/log/kubernetes. Rewrite this, or leave it out.",
        pattern: /\/etc\/kubernetes\/manifests\b/,
    },
];

/** The first use of each in each file. `machine`: what the source asks to run on. */
export function lackedBy(
    texts: readonly { text: string; place: Place }[],
    machine: { image: string; place: Place } | undefined,
): Lack[] {
    const lacks: Lack[] =
        machine && /[2-9]-?nodes/i.test(machine.image) ? [{ ...SECOND_NODE, place: machine.place }] : [];
    for (const { text, place } of texts)
        for (const [index, line] of text.split("\n").entries()) {
            if (/^\s*#/.test(line)) continue;
            for (const { pattern, ...feature } of features) {
                const isKnown = lacks.some(one => one.what === feature.what && one.place.file === place.file);
                if (!isKnown && pattern.test(line))
                    lacks.push({ ...feature, place: { file: place.file, line: place.line + index } });
            }
        }
    return lacks;
}
