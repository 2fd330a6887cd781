/** BusyBox for the image of that name: Debian's static build. Output: busybox, applets. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { readDeb } from "../formats/deb-file";
import { ARCHITECTURE } from "../pins/debian";
import { defineStage, type Stage } from "../stage-runner/stage";
import { unpack } from "../tree/tar";
import type { Inputs } from "./inputs";

const DEBIANS = "busybox-static";

export function busyboxStage({ workshop, lock, debian }: Inputs): Stage {
    const versions = { [DEBIANS]: lock.debian.guest[DEBIANS]! };
    return defineStage(workshop, {
        name: "debian-busybox",
        code: [import.meta.filename],
        inputs: [ARCHITECTURE, JSON.stringify(versions)],
        needs: [],
        async run({ out }) {
            const [file] = await (await debian()).files(versions);
            const program = unpack((await readDeb(file!)).entries).read("/usr/bin/busybox");
            await writeFile(join(out, "busybox"), program, { mode: 0o755 });
            await writeFile(join(out, "applets"), `${appletsOf(program).join("\n")}\n`);
        },
    });
}

/**
 * What `busybox --list` prints, on a host that cannot run it. The program has the names in one sorted table: each ends
 * with a NUL, and an empty one ends the table.
 */
export function appletsOf(program: Buffer): string[] {
    const start = program.indexOf("[\0[[\0");
    const names = start < 0 ? [] : program.toString("latin1", start, program.indexOf("\0\0", start)).split("\0");
    const isTable = names.every((name, at) => /^[\w.[-]+$/.test(name) && (at === 0 || names[at - 1]! < name));
    if (isTable && names.includes("sh")) return names;
    throw new DrydockError(
        "image.busybox",
        "BusyBox does not have the expected table of applets.",
        "Compare it with what src/image/builder/stages/busybox.ts reads: a new BusyBox may have changed the table.",
    );
}
