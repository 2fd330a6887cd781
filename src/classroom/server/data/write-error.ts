/** Explains a failed write. node-sqlite3-wasm reports every one as "disk I/O error", so the cause is probed for. */
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { DrydockError, messageOf } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { refusal } from "../refusal";

/** Megabytes that a class should have to work with; its write-ahead log alone grows to four. */
const WORKING_SPACE = 10;

/** `bytes`: what is to be written at once. */
export const spaceAdvice = (folder: string, bytes = 0): string =>
    `Free at least ${Math.ceil(bytes / 1e6) + WORKING_SPACE} MB for ${folder}.`;

export const isFull = (thrown: unknown): boolean =>
    ["ENOSPC", "EDQUOT", "class.disk-full"].includes((thrown as NodeJS.ErrnoException | undefined)?.code ?? "");

/** A failed write has taken whatever space there was, so a small one fails too. */
export function hasNoSpace(folder: string, bytes = 256 << 10): boolean {
    // Node's recursive mkdir reports a full disk as ENOENT, and leaves no folder to probe
    if (!existsSync(folder) && dirname(folder) !== folder) return hasNoSpace(dirname(folder), bytes);
    const probe = join(folder, "space-probe");
    try {
        writeFileSync(probe, Buffer.alloc(bytes));
        return false;
    } catch (thrown) {
        return isFull(thrown);
    } finally {
        if (existsSync(probe)) rmSync(probe);
    }
}

export const diskFull = (cause: unknown): DrydockError =>
    refusal(
        "class.disk-full",
        msg("The class server's disk is full, so it cannot save."),
        msg("The instructor needs to free some space on it. Students' work stays in their browsers until then."),
        cause,
    );

/** What a write gets while the class has `problem`, which may name a folder. */
export const cannotSave = (problem: DrydockError): DrydockError =>
    isFull(problem)
        ? diskFull(problem)
        : refusal(
              "class.failed",
              msg("The class server is read-only, so it cannot save."),
              msg("Its board says why. Students' work stays in their browsers meanwhile."),
              problem,
          );

export const noSpaceToOpen = (folder: string, cause: unknown): DrydockError =>
    refusal("class.disk-full", "The disk is full, so the class cannot be opened.", spaceAdvice(folder), cause);

/** Students get it, so it names no folder. */
export function writeError(thrown: unknown, folder: string): DrydockError {
    if (thrown instanceof DrydockError) return thrown;
    if (isFull(thrown) || hasNoSpace(folder)) return diskFull(thrown);
    return refusal(
        "class.failed",
        msg("The class server could not save ({reason}).", { reason: messageOf(thrown) }),
        msg(
            "The instructor needs to check the disk of the class's data folder. Students' work stays in their browsers until then.",
        ),
        thrown,
    );
}

/** A `writeError` for the terminal and the board. */
export const forOperator = (error: DrydockError, folder: string): DrydockError =>
    isFull(error)
        ? readOnly("class.disk-full", "The class server's disk is full.", spaceAdvice(folder), error.cause)
        : error;

export const readOnly = (code: string, why: string, advice: string, cause: unknown): DrydockError =>
    new DrydockError(
        code,
        `${why} The class is read-only: marks can be exported, and students' work stays in their browsers.`,
        `${advice} Saving then resumes.`,
        { cause },
    );
