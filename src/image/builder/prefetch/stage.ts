import { rm } from "node:fs/promises";
import { join } from "node:path";
import { root } from "../../../shared/node/project";
import { assemble, PREFETCH_LIST } from "../packs/assemble";
import { run } from "../stage-runner/program";
import { defineStage, type Stage, type Workshop } from "../stage-runner/stage";

const MAIN = "src/image/builder/prefetch/main.ts";

/** Lists the chunks of a base that a page prefetches. `core`: that pack. Output: their numbers, as JSON. */
export function prefetchStage(workshop: Workshop, base: Stage, core: Stage): Stage {
    return defineStage(workshop, {
        name: "prefetch",
        code: [import.meta.filename, MAIN],
        inputs: [],
        needs: [base, core],
        async run(context) {
            const draft = join(context.out, "draft");
            await assemble(draft, { base: base.folder, packs: [core.folder], unbuilt: [] });
            const argv = ["--import", "tsx", join(root, MAIN), draft, join(context.out, PREFETCH_LIST)];
            await run(process.execPath, argv, { ...context, cwd: root, onLine: line => context.progress(line) });
            await rm(draft, { recursive: true });
        },
    });
}
