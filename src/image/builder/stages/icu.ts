import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { readDeb } from "../formats/deb-file";
import { trimmedIcu } from "../formats/icu";
import { defineStage, type Stage } from "../stage-runner/stage";
import { compileC, cToolchainStage } from "../toolchain/c";
import { unpack } from "../tree/tar";
import type { Inputs } from "./inputs";

/** Its version is in the library's name and in that of its table: change all of them together. */
const ICU_PACKAGE = "libicu76";
const MAJOR = "76";
const SYMBOL = `icudt${MAJOR}_dat`;

const ASSEMBLY = `.section .rodata
.globl ${SYMBOL}
.type ${SYMBOL}, @object
.balign 16
${SYMBOL}: .incbin "include/table"
.size ${SYMBOL}, . - ${SYMBOL}
`;

/** ICU's data for fewer languages, for the images that contain the package. Output: libicudata.so. */
export async function icuStage(inputs: Inputs): Promise<Stage> {
    const { workshop, lock, debian } = inputs;
    const toolchain = await cToolchainStage(inputs);
    const version = Object.values(lock.debian.images).find(packages => ICU_PACKAGE in packages)?.[ICU_PACKAGE];
    return defineStage(workshop, {
        name: "icu",
        code: [import.meta.filename],
        inputs: [ICU_PACKAGE, version ?? "none"],
        needs: [toolchain],
        async run({ out, ...context }) {
            if (version === undefined)
                throw new DrydockError(
                    "image.icu",
                    `No image has the package ${ICU_PACKAGE} any longer.`,
                    "Put the name of its successor into src/image/builder/stages/icu.ts.",
                );
            const [file] = await (await debian()).files({ [ICU_PACKAGE]: version });
            const soname = `libicudata.so.${MAJOR}`;
            const library = unpack((await readDeb(file!)).entries).read(`/usr/lib/x86_64-linux-gnu/${soname}`);
            const source = join(out, "data.S");
            await writeFile(source, ASSEMBLY);
            await compileC(
                toolchain,
                {
                    kind: "shared",
                    sources: [source],
                    output: join(out, "libicudata.so"),
                    headers: new Map([["table", trimmedIcu(library)]]),
                    linkFlags: [`-soname=${soname}`],
                },
                context,
            );
            await rm(source);
        },
    });
}
