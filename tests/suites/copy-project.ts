import { cpSync, mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { root } from "../../src/shared/node/project";
import { GENERATED } from "./selection/files";

/** The working tree as a fresh clone of it would be, in a new temporary folder. */
export function copyProject(): string {
    const copy = mkdtempSync(join(tmpdir(), "drydock-clone-"));
    cpSync(root, copy, {
        recursive: true,
        verbatimSymlinks: true,
        filter: path => !GENERATED.test(relative(root, path)),
    });
    return copy;
}
