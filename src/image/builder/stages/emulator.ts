import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { writeEmulator } from "../../../machine/emulator/node/emulator-files";
import { defineStage, type Stage } from "../stage-runner/stage";
import type { Inputs } from "./inputs";

/** v86's published files. Output: libv86.mjs, v86.wasm, version.json. */
export function emulatorStage({ workshop }: Inputs): Stage {
    return defineStage(workshop, {
        name: "emulator",
        code: [import.meta.filename],
        inputs: [],
        needs: [],
        async run({ out }) {
            const { version } = await writeEmulator(out);
            await writeFile(join(out, "version.json"), JSON.stringify({ version }));
        },
    });
}
