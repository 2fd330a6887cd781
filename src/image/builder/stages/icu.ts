import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { dataLibrary } from "../formats/data-library";
import { readDeb } from "../formats/deb-file";
import { trimmedIcu } from "../formats/icu";
import { defineStage, type Stage } from "../stage-runner/stage";
import { unpack } from "../tree/tar";
import type { Inputs } from "./inputs";

/** Its version is in the library's name and in that of its table: change all of them together. */
const ICU_PACKAGE = "libicu76";
const MAJOR = "76";

/** ICU's data for fewer languages, for the images that contain the package. Output: libicudata.so. */
export function icuStage({ workshop, lock, debian }: Inputs): Stage {
    const version = Object.values(lock.debian.images).find(packages => ICU_PACKAGE in packages)?.[ICU_PACKAGE];
    return defineStage(workshop, {
        name: "icu",
        code: [import.meta.filename],
        inputs: [ICU_PACKAGE, version ?? "none"],
        needs: [],
        async run({ out }) {
            if (version === undefined)
                throw new DrydockError(
                    "image.icu",
                    `No image has the package ${ICU_PACKAGE} any longer.`,
                    "Put the name of its successor into src/image/builder/stages/icu.ts.",
                );
            const [file] = await (await debian()).files({ [ICU_PACKAGE]: version });
            const soname = `libicudata.so.${MAJOR}`;
            const library = unpack((await readDeb(file!)).entries).read(`/usr/lib/i386-linux-gnu/${soname}`);
            await writeFile(join(out, "libicudata.so"), dataLibrary(soname, `icudt${MAJOR}_dat`, trimmedIcu(library)));
        },
    });
}
