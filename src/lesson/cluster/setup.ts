import type { Scene } from "../scene";

export interface ClusterSetup {
    /** Starts the cluster, and ends at once in a VM that has it. */
    scene: Scene;
    /** Quick commands that run after the scene, and so can change without a new checkpoint. */
    settings?: string[];
    /** That the scene pulls. */
    images: string[];
    /** MB, at least. */
    memory: number;
}
