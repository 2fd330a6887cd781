import { join } from "node:path";
import type { Host } from "../../../base/hosts";
import { root } from "../../../host/project";
import { run } from "../../../image-builder/workshop/program";
import type { StageContext } from "../../../image-builder/workshop/stage";

export interface ClusterRehearsal {
    /** The folder of an image. */
    image: string;
    /** Of the cluster's checkpoint, in that folder. */
    path: string;
    commands: readonly string[];
    /** Where they are typed; undefined for the VM. */
    host: Host | undefined;
    /** MB */
    memory: number;
}

/** Fills the stage's folder with the code that the emulator compiles while the cluster is used. */
export async function rehearseCluster(rehearsal: ClusterRehearsal, context: StageContext): Promise<void> {
    const main = join(root, "src/authoring/prepared/rehearsal/main.ts");
    await run(process.execPath, ["--import", "tsx", main, JSON.stringify(rehearsal), context.out], {
        ...context,
        cwd: root,
        onLine: line => context.progress(line),
    });
}
