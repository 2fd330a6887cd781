/** Kubernetes with one node, as processes of the VM. Its install.sh comes with its image. */
import { msg } from "../../../../../shared/i18n/message";
import { embeddedText } from "../../../../../shared/text/embedded-text";
import type { ClusterDefinition } from "../../definition";
import { filesIn } from "../../scripts";

const IMAGE = "kubernetes:1.34";
const ETCD_IMAGE = "etcd:3.5";

/** Pods start from these without a pull. The checkpoint is rebuilt when one of them changes. */
const POD_IMAGES = ["busybox:latest", "nginx:latest"];

/**
 * The pulls' temporary files go to memory: on the disk they would stay in every checkpoint. The programs stay below
 * /var/lib/docker, which is a mount that hard links cannot leave.
 */
const unpack = embeddedText(new URL("./unpack.sh", import.meta.url));
const onSandbox = embeddedText(new URL("./sandbox.sh", import.meta.url));

/** Separate commands, because each has a time limit of its own. */
const installKubernetes = [
    `configure ${POD_IMAGES.join(" ")}`,
    "control-plane",
    "node",
    `first-pods ${POD_IMAGES.join(" ")}`,
].map(phase => `/opt/kubernetes/install.sh ${phase}`);

/** It runs a Pod, so that a student's first Pods find the runtime, the CNI plugins and nginx in the page cache. */
const healthCheck = [
    "kubectl delete pod health --ignore-not-found",
    "kubectl run health --image=nginx",
    "kubectl wait --for=condition=Ready pod/health --timeout=300s",
    "curl -sf --retry 30 --retry-delay 2 --retry-connrefused $(kubectl get pod health -o 'jsonpath={.status.podIP}')",
    "kubectl delete pod health",
    "kubectl delete --raw /api/v1/namespaces/default/events",
    "kubectl get nodes | grep -w Ready",
].join(" && ");

export const kubernetesCluster = {
    title: "Kubernetes",
    flag: "true: a Kubernetes cluster of one node runs in the VM, which gets 1024 MB.",
    playground: {
        title: msg("Kubernetes playground").id,
        summary: msg("A Kubernetes cluster of one node, with kubectl.").id,
    },
    setup: () => ({
        scene: {
            files: filesIn("/usr/local/lib", { "unpack-kubernetes": unpack }, { IMAGE, ETCD_IMAGE }),
            run: ["sh /usr/local/lib/unpack-kubernetes", ...installKubernetes],
            hidden: false,
        },
        onSandbox,
        images: [IMAGE, ETCD_IMAGE, ...POD_IMAGES],
        memory: 1024,
    }),
    kernel: ["cgroups", "bridge-netfilter"],
    healthCheck,
    downloadMegabytes: 160,
    setupSeconds: 350,
    // The node is NotReady if the kubelet has not heard from its runtime for 30 s.
    longestSkipSeconds: 20,
} satisfies ClusterDefinition;
