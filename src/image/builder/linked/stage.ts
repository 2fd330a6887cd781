import { rm } from "node:fs/promises";
import { join } from "node:path";
import pLimit from "p-limit";
import { root } from "../../../shared/node/project";
import { assemble } from "../packs/assemble";
import { withNeeds } from "../packs/list";
import { run } from "../stage-runner/program";
import { defineStage, type Stage, type Workshop } from "../stage-runner/stage";
import { WORKLOADS } from "./workloads/list";
import { SYSTEM } from "./workloads/system";
import type { Workload } from "./workloads/workload";

const MAIN = "src/image/builder/linked/main.ts";

/** Each keeps a core and two gigabytes busy. */
const inTurn = pLimit(1);

export interface Recorded {
    /** The base to record on. */
    base: Stage;
    /** The key of the base without layers. Every base has its programs, so a new one records nothing again. */
    programs: string;
    packs: ReadonlyMap<string, { stage: Stage }>;
}

/** One for each workload that needs no other packs than `built`. Output: a linked module, and its record. */
export function linkedStages(workshop: Workshop, recorded: Recorded, built: readonly string[]): Stage[] {
    function stageOf(workload: Workload, system?: Stage): Stage {
        const packs = withNeeds(workload.packs).map(name => recorded.packs.get(name)!.stage);
        return defineStage(workshop, {
            name: `linked-${workload.name}`,
            code: [import.meta.filename, MAIN],
            inputs: [recorded.programs],
            needs: system ? [...packs, system] : packs,
            turn: job => recorded.base.make().then(() => inTurn(job)),
            async run(context) {
                const draft = join(context.out, "draft");
                await assemble(draft, {
                    base: recorded.base.folder,
                    packs: packs.map(({ folder }) => folder),
                    unbuilt: [],
                    modules: system && [system.folder],
                });
                const argv = ["--import", "tsx", join(root, MAIN), workload.name, draft, context.out];
                await run(process.execPath, argv, { ...context, cwd: root, onLine: line => context.progress(line) });
                await rm(draft, { recursive: true });
            },
        });
    }
    const system = stageOf(SYSTEM);
    return WORKLOADS.filter(({ packs }) => withNeeds(packs).every(name => built.includes(name))).map(workload =>
        workload === SYSTEM ? system : stageOf(workload, system),
    );
}
