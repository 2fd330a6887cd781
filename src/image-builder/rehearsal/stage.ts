import { rm } from "node:fs/promises";
import { join } from "node:path";
import { root } from "../../host/project";
import { assemble, describeImage } from "../packs/assemble";
import type { Inputs } from "../stages/inputs";
import { run } from "../workshop/program";
import { defineStage, hashPath, type Stage } from "../workshop/stage";
import { FILES, FIRST, LATER } from "./commands";

/** What decides the recorded code and its format. The base's key has what merges and tunes it. */
const SOURCES = ["code-module.ts", "page-key.ts", "recorder.ts", "renumber.ts"];

export const recorderSources = (): Promise<string[]> =>
    Promise.all(SOURCES.map(name => hashPath(join(root, "src/vm/precompiled", name))));

/** Rehearses on a base. Output: as in record.ts. */
export async function rehearsalStage({ workshop }: Inputs, base: Stage, core: Stage): Promise<Stage> {
    const sources = await recorderSources();
    return defineStage(workshop, {
        name: "rehearsal",
        version: 1,
        inputs: [JSON.stringify([FILES, FIRST, LATER]), ...sources],
        needs: [base, core],
        async run(context) {
            const draft = join(context.out, "draft");
            const parts = { base: base.folder, packs: [core.folder], unbuilt: [], rehearsal: undefined };
            await assemble(draft, parts);
            const { disk } = await describeImage(parts);
            const main = join(root, "src/image-builder/rehearsal/main.ts");
            await run(process.execPath, ["--import", "tsx", main, draft, disk.table.path, context.out], {
                ...context,
                cwd: root,
                onLine: line => context.progress(line),
            });
            await rm(draft, { recursive: true });
        },
    });
}
