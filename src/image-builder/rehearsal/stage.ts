import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { root } from "../../host/project";
import { assemble, describeImage } from "../packs/assemble";
import { run } from "../workshop/program";
import { defineStage, type Stage } from "../workshop/stage";
import type { Inputs } from "./inputs";
import type { Reads } from "./measure-reads";

/** Runs the common commands on a base, to learn which chunks a page should prefetch. Output: reads.json. */
export function readsStage({ workshop }: Inputs, base: Stage, core: Stage): Stage {
    return defineStage(workshop, {
        name: "reads",
        version: 1,
        inputs: [],
        needs: [base, core],
        async run(context) {
            const draft = join(context.out, "draft");
            const parts = { base: base.folder, packs: [core.folder], unbuilt: [], reads: undefined };
            await assemble(draft, parts);
            const { disk } = await describeImage(parts);
            const measure = join(root, "src/image-builder/stages/measure-reads-main.ts");
            const reads = await run(process.execPath, ["--import", "tsx", measure, draft, disk.table.path], {
                ...context,
                cwd: root,
                onLine: line => context.progress(line),
            });
            await writeFile(join(context.out, "reads.json"), reads);
            await rm(draft, { recursive: true });
        },
    });
}

export const readReads = async ({ folder }: Stage): Promise<Reads> =>
    JSON.parse(await readFile(join(folder, "reads.json"), "utf8")) as Reads;
