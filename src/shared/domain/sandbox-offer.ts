/** What a sandbox on a server can do. It shares its host's kernel, so that differs from server to server. */
import { msg } from "../i18n/message";

/** The VM has them all. vm-images/sandbox/guest/probe-kernel tries each in every new sandbox. */
export const KERNEL_FEATURES = {
    cgroups: msg("delegated cgroups for memory, CPU and processes"),
    cgroup2: "cgroup v2",
    netem: msg("netem, for delay and packet loss"),
    ipvs: msg("IPVS, for Swarm's routing mesh"),
    vxlan: msg("VXLAN, for overlay networks"),
    "bridge-netfilter": msg("packet filtering on bridges"),
} as const;

export type KernelFeature = keyof typeof KERNEL_FEATURES;

export interface SandboxOffer {
    features: readonly KernelFeature[];
    /** MB. */
    memory: number;
}

/** The field `sandboxes` of config.json. */
export interface SandboxConfig {
    /** Who gets one: the students of the class, or whoever has the server's link. */
    access: "class" | "link";
    /** Of the sandbox that was checked when the server started. On a cluster, another node may differ. */
    offer: SandboxOffer;
}
