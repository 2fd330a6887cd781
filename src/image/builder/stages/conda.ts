import { cp, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { INDEX_FORMAT } from "../../../sandbox/internet/bundle-index";
import { downloadConda } from "../pins/conda";
import { defineStage, type Stage } from "../stage-runner/stage";
import type { Inputs } from "./inputs";

/** What conda.lab serves. Output: conda/ with index.json and the packages' files. */
export function condaStage({ workshop, lock: { conda: packages = [] } }: Inputs): Stage {
    return defineStage(workshop, {
        name: "conda-packages",
        code: [import.meta.filename],
        inputs: [JSON.stringify(packages)],
        needs: [],
        async run({ out, log, signal }) {
            const work = await mkdtemp(join(tmpdir(), "drydock-conda-"));
            try {
                for (const file of await downloadConda(packages, work, { log, signal }))
                    await cp(file, join(out, "conda", basename(file)));
                await writeFile(join(out, "conda/index.json"), JSON.stringify({ format: INDEX_FORMAT, packages }));
            } finally {
                await rm(work, { recursive: true, force: true });
            }
        },
    });
}
