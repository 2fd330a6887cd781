/** A sandbox on a server shares its host's kernel, which may lack features that the VM has. */
import { KERNEL_FEATURES, type KernelFeature, type SandboxOffer } from "../../../shared/domain/sandbox-offer";
import { msg, type Message, type Translatable } from "../../../shared/i18n/message";
import { definitionOf, setupOf } from "../cluster-setup/cluster";
import { liveScene } from "../cluster-setup/live-scene";
import type { Lesson } from "../lesson";
import { lessonText } from "./lesson-text";

const SWARM = /\bdocker (swarm init|service create|stack deploy)\b/;

/**
 * What shows that a lesson uses a feature: commands, fields of Compose files, and checks, which are JSON here. A mere
 * mention in the prose counts too, because a false match only sends the lesson to the VM.
 */
const SIGNS: Record<KernelFeature, readonly RegExp[]> = {
    cgroups: [
        /\bdocker( container|[ -]compose)? (pause|stats|top)\b/,
        /\s--(memory|cpus|cpu-quota|cpu-shares|pids-limit)\b|\s-m[ =]?\d+[kmg]b?\b/i,
        /\s(mem_limit|pids_limit|cpus|limits):/,
        /"state":"paused"|"memory":[1-9]/,
    ],
    cgroup2: [/\b(memory\.(max|high|current|events)|cpu\.(max|weight)|cgroup\.(controllers|freeze))\b/],
    netem: [/\bnetem\b/, /"state":"slow"/],
    ipvs: [SWARM, /"kind":"(service|stack)"/],
    vxlan: [SWARM, /\s(-d|--driver|driver:)[ =]overlay\b/],
    "bridge-netfilter": [/\bDOCKER-USER\b|\benable_icc\b/, /"kind":"link"/],
};

/** The Cluster panel pauses containers and cuts their links. */
const OF_CLUSTER_PANEL: readonly KernelFeature[] = ["cgroups", "bridge-netfilter"];

export function kernelNeedsOf({ requires, ...lesson }: Lesson): KernelFeature[] {
    const opensPanel = lesson.open.panes.includes("cluster") || lesson.steps.some(({ open }) => open === "cluster");
    const declared = [
        ...(requires.kernel ?? []),
        ...(definitionOf(lesson.cluster)?.kernel ?? []),
        ...(opensPanel ? OF_CLUSTER_PANEL : []),
    ];
    // a cluster's own scripts adapt to the kernel, so only its definition counts
    const ofCluster = lesson.cluster ? liveScene(setupOf(lesson.cluster, requires.images)).files.length : 0;
    const prepare = lesson.prepare && { ...lesson.prepare, files: lesson.prepare.files.slice(ofCluster) };
    const text = lessonText({ ...lesson, prepare });
    return (Object.keys(SIGNS) as KernelFeature[]).filter(
        feature => declared.includes(feature) || SIGNS[feature].some(sign => sign.test(text)),
    );
}

/** One sentence for students and instructors; undefined if the lesson can run there. */
export function whyNotOnSandbox(lesson: Lesson, offer: SandboxOffer): Message | undefined {
    const lacking = kernelNeedsOf(lesson).filter(feature => !offer.features.includes(feature));
    if (lacking.length > 0)
        return msg("The server's kernel lacks what this lesson needs: {features}.", {
            // the names have commas of their own
            features: lacking
                .map((feature): Translatable => KERNEL_FEATURES[feature])
                .reduce((features, next) => msg("{features}; {next}", { features, next })),
        });
    const { memory } = lesson.requires;
    return memory > offer.memory
        ? msg("This lesson needs {memory} MB of memory, and a sandbox on the server has {offered} MB.", {
              memory,
              offered: offer.memory,
          })
        : undefined;
}
