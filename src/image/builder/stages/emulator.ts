import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { writePatchedEmulator } from "../../../machine/emulator/node/patch";
import { defineStage, type Stage } from "../stage-runner/stage";
import type { Inputs } from "./inputs";

/** v86 with our few constants changed, and with its ballasts. Output: libv86.mjs, v86.wasm, version.json. */
export function emulatorStage({ workshop }: Inputs): Stage {
    return defineStage(workshop, {
        name: "emulator",
        code: [import.meta.filename],
        inputs: [],
        needs: [],
        async run({ out }) {
            const { version } = await writePatchedEmulator(out);
            await writeFile(join(out, "version.json"), JSON.stringify({ version }));
        },
    });
}
