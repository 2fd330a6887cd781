import { rm } from "node:fs/promises";
import { join } from "node:path";
import { root } from "../../../shared/node/project";
import { assemble, describeImage } from "../packs/assemble";
import type { Inputs } from "../stages/inputs";
import { run } from "../stage-runner/program";
import { defineStage, type Stage } from "../stage-runner/stage";

const MAIN = "src/image/builder/precompile/main.ts";

/** Rehearses on a base, with these packs by name. Output: as in record.ts. */
export function rehearsalStage({ workshop }: Inputs, base: Stage, packs: ReadonlyMap<string, Stage>): Stage {
    return defineStage(workshop, {
        name: "rehearsal",
        code: [MAIN],
        inputs: [],
        needs: [base, ...packs.values()],
        async run(context) {
            const draft = join(context.out, "draft");
            const parts = {
                base: base.folder,
                packs: [...packs.values()].map(pack => pack.folder),
                unbuilt: [],
                rehearsal: undefined,
            };
            await assemble(draft, parts);
            const { disk } = await describeImage(parts);
            const main = join(root, MAIN);
            await run(
                process.execPath,
                ["--import", "tsx", main, draft, disk.table.path, context.out, ...packs.keys()],
                {
                    ...context,
                    cwd: root,
                    onLine: line => context.progress(line),
                },
            );
            await rm(draft, { recursive: true });
        },
    });
}
