/** What a folder of kinds/ provides. */
import type { Program } from "../../../shared/domain/program-probe";
import type { KernelFeature } from "../../../shared/domain/sandbox-offer";
import type { Scene } from "../setup";

export interface ClusterSetup {
    /** Starts the cluster, and ends at once in a VM that has it. */
    scene: Scene;
    /** Bash that runs before the scene's commands on a sandbox. It continues adapt-to-sandbox.sh. */
    onSandbox?: string;
    /** Quick commands that run after the scene, and so can change without a new checkpoint. */
    settings?: string[];
    /** That the scene pulls. */
    images: string[];
    /** MB, at least. */
    memory: number;
}

/** The numbers in a lesson's field `cluster`. */
export interface HostCounts {
    hosts?: number;
    managers?: number;
}

export interface ClusterDefinition {
    /** As the start of a sentence. */
    title: string;
    /**
     * Describes `cluster: { KIND: true }` in the reference. A kind with this flag has a pack of its name; the others are
     * declared by their `HostCounts`.
     */
    flag?: string;
    /** `cluster`: for a kind without a flag. */
    playground?: { title: string; summary: string; cluster?: HostCounts };
    /** `images`: the lesson's own. Lessons with equal setups share one prebuilt checkpoint. */
    setup(counts: HostCounts, images: readonly string[]): ClusterSetup;
    /** What a sandbox on a server must have to run it. */
    kernel: readonly KernelFeature[];
    /**
     * Bash that leaves nothing behind, and succeeds if every node is up. With it, the checkpoint is compacted, which needs a VM with
     * more memory than the snapshot's. The files that it reads stay in the guest's page cache.
     */
    healthCheck?: string;
    /** How the Cluster panel asks its servers for their roles, in any lesson. */
    roles?: Program<unknown>;
    /** Roughly what the first start downloads: `bench --clusters` prints it. */
    downloadMegabytes: number;
    /** The longest measured setup on two cores: see "Clusters" in docs/reference/performance.md. */
    setupSeconds: number;
    /** `start` does not build it in the background. */
    builtOnRequest?: true;
    /** The VM's clock is never set back. */
    clockOnlyAdvances?: true;
    /**
     * `solve --pause` moves the VM's clock in steps of this size, because after a longer one the nodes would count as down.
     * With 0, the pause takes its full time.
     */
    longestSkipSeconds?: number;
}
