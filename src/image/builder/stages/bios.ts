import { existsSync } from "node:fs";
import { copyFile } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { defineStage, hashPath, type Stage } from "../stage-runner/stage";
import type { Inputs } from "./inputs";

const SEABIOS = "/usr/share/seabios";
const BIOS_FILES = ["bios.bin", "vgabios-stdvga.bin"];

/** The host's seabios. Output: bios.bin, vgabios-stdvga.bin. */
export async function biosStage({ workshop }: Inputs): Promise<Stage> {
    // planning also serves computers that never build
    const missing = BIOS_FILES.find(name => !existsSync(join(SEABIOS, name)));
    const hashes = missing ? [] : await Promise.all(BIOS_FILES.map(name => hashPath(join(SEABIOS, name))));
    return defineStage(workshop, {
        name: "bios",
        code: [import.meta.filename],
        inputs: hashes,
        needs: [],
        run: async ({ out }) => {
            if (missing)
                throw new DrydockError(
                    "image.program-missing",
                    `${SEABIOS}/${missing} is missing.`,
                    "Install Debian's package seabios.",
                );
            for (const name of BIOS_FILES) await copyFile(join(SEABIOS, name), join(out, name));
        },
    });
}
