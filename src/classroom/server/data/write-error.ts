/** Explains a failed write. node-sqlite3-wasm reports every one as "disk I/O error", so the cause is probed for. */
import { rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DrydockError, messageOf } from "../../../shared/errors";
import { refusal } from "../refusal";

const isFull = (thrown: unknown): boolean =>
    ["ENOSPC", "EDQUOT"].includes((thrown as NodeJS.ErrnoException | undefined)?.code ?? "");

/** A failed write has taken whatever space there was, so a small one fails too. */
function hasNoSpace(folder: string): boolean {
    const probe = join(folder, "space-probe");
    try {
        writeFileSync(probe, Buffer.alloc(256 << 10));
        return false;
    } catch (thrown) {
        return isFull(thrown);
    } finally {
        if (statSync(probe, { throwIfNoEntry: false })) rmSync(probe);
    }
}

export function writeError(thrown: unknown, folder: string): DrydockError {
    if (thrown instanceof DrydockError) return thrown;
    if (isFull(thrown) || hasNoSpace(folder))
        return refusal(
            "class.disk-full",
            "The class server's disk is full, so it cannot save.",
            "The instructor needs to free some space on it. Students' work stays in their browsers until then.",
            thrown,
        );
    return refusal(
        "class.failed",
        `The class server could not save (${messageOf(thrown)}).`,
        "The instructor needs to check the disk of the class's data folder. Students' work stays in their browsers until then.",
        thrown,
    );
}
