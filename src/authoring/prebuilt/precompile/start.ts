import { join } from "node:path";
import type { Host } from "../../../shared/domain/hosts";
import { root } from "../../../shared/node/project";
import { run } from "../../../image/builder/stage-runner/program";
import type { StageContext } from "../../../image/builder/stage-runner/stage";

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
    const main = join(root, "src/authoring/prebuilt/precompile/main.ts");
    await run(process.execPath, ["--import", "tsx", main, JSON.stringify(rehearsal), context.out], {
        ...context,
        cwd: root,
        onLine: line => context.progress(line),
    });
}
