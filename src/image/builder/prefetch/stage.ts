import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { assemble, describeImage, PREFETCH_LIST } from "../packs/assemble";
import { defineStage, type Stage, type Workshop } from "../stage-runner/stage";
import { recordReads } from "./record-reads";

/** Lists the chunks of a base that a page prefetches. `core`: that pack. Output: their numbers, as JSON. */
export function prefetchStage(workshop: Workshop, base: Stage, core: Stage): Stage {
    return defineStage(workshop, {
        name: "prefetch",
        code: [import.meta.filename],
        inputs: [],
        needs: [base, core],
        async run(context) {
            const draft = join(context.out, "draft");
            const content = { base: base.folder, packs: [core.folder], unbuilt: [] };
            await assemble(draft, content);
            const chunks = await recordReads(draft, await describeImage(content), context);
            await writeFile(join(context.out, PREFETCH_LIST), JSON.stringify(chunks));
            await rm(draft, { recursive: true });
        },
    });
}
