import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { readDeb } from "../formats/deb-file";
import { defineStage, type Stage } from "../stage-runner/stage";
import { unpack } from "../tree/tar";
import type { Inputs } from "./inputs";

const BIOS_FILES = ["bios.bin", "vgabios-stdvga.bin"];

/** From Debian's package seabios. Output: bios.bin, vgabios-stdvga.bin. */
export function biosStage({ workshop, lock, debian }: Inputs): Stage {
    const seabios = lock.debian.tools.seabios!;
    return defineStage(workshop, {
        name: "bios",
        code: [import.meta.filename],
        inputs: [seabios],
        needs: [],
        async run({ out }) {
            const [file] = await (await debian()).files({ seabios });
            const files = unpack((await readDeb(file!)).entries);
            for (const name of BIOS_FILES) await writeFile(join(out, name), files.read(`/usr/share/seabios/${name}`));
        },
    });
}
