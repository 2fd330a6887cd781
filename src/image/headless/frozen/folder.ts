/** The frozen projects in a course's folder. */
import { randomUUID } from "node:crypto";
import { copyFile, mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { asDrydockError, DrydockError } from "../../../shared/errors";
import { FROZEN_FOLDER, FROZEN_LOCK, frozenPartPath, isFrozenPart } from "../../../shared/domain/frozen-paths";
import { readPart, type FrozenCourse } from "../../../sandbox/internet/frozen/files";
import {
    FROZEN_LIMITS,
    lockText,
    parseLock,
    partsOf,
    sizeOf,
    type FrozenProject,
} from "../../../sandbox/internet/frozen/lock";
import { createFileBundle } from "../../store/file-bundle";
import { locate } from "../../../shared/node/file-serving/files";
import { renameWithRetry } from "../../../shared/node/rename-with-retry";

export interface CoursePlace {
    folder: string;
    /** For messages. */
    shown: string;
}

/** Without a lockfile, it has no projects. Rejects as `parseLock` throws. */
export async function readFrozen({ folder, shown }: CoursePlace): Promise<FrozenCourse> {
    const file = await locate(folder, FROZEN_LOCK);
    const projects = file ? parseLock(await readFile(file, "utf8"), `${shown}/${FROZEN_LOCK}`) : [];
    return { projects, files: createFileBundle(folder) };
}

/** Reads every file. Rejects as `readPart` does. */
export async function verifyFrozen({ projects, files }: FrozenCourse): Promise<void> {
    for (const part of partsOf(projects)) await readPart(files, part);
}

/** Throws "frozen.too-large". */
export function refuseTooLarge(bytes: number, parts: number, limits = FROZEN_LIMITS): void {
    if (bytes <= limits.bytes && parts <= limits.parts) return;
    throw new DrydockError(
        "frozen.too-large",
        `The course would have more than ${bytes > limits.bytes ? `${limits.bytes / 1e6} MB of` : limits.parts} frozen files, which is the limit.`,
        "Use smaller images, remove another project with `bundle remove project`, or split the course.",
    );
}

/**
 * Makes `projects` the course's, and deletes the files that none of them uses. `added`: one of them, and the folder that has
 * its files. The lockfile changes in one step, after the files are there. Rejects with "frozen.too-large" and
 * "frozen.cannot-write".
 */
export async function writeFrozen(
    { folder, shown }: CoursePlace,
    projects: readonly FrozenProject[],
    added?: { project: FrozenProject; from: string },
): Promise<void> {
    const parts = partsOf(projects);
    if (added) refuseTooLarge(sizeOf(parts), parts.length);
    const store = join(folder, FROZEN_FOLDER);
    const stored = async () =>
        (await readdir(store).catch(() => [])).map(name => `${FROZEN_FOLDER}/${name}`).filter(isFrozenPart);
    const keepOnly = async (kept: ReadonlySet<string>) => {
        for (const path of await stored()) if (!kept.has(path)) await rm(join(folder, path));
    };
    const before = new Set(await stored());
    const temporary = join(folder, `.${randomUUID()}.part`);
    try {
        if (added) {
            await mkdir(store, { recursive: true });
            // also those that are there: freezing again repairs a damaged file
            for (const { sha256 } of partsOf([added.project])) {
                await copyFile(join(added.from, frozenPartPath(sha256)), temporary);
                await renameWithRetry(temporary, join(folder, frozenPartPath(sha256)));
            }
        }
        if (projects.length === 0) await rm(join(folder, FROZEN_LOCK), { force: true });
        else {
            await writeFile(temporary, lockText(projects));
            await renameWithRetry(temporary, join(folder, FROZEN_LOCK));
        }
    } catch (thrown) {
        await rm(temporary, { force: true });
        await keepOnly(before);
        throw asDrydockError(
            thrown,
            "frozen.cannot-write",
            `The frozen files could not be written to ${shown}. The course is unchanged.`,
            "Check that you may write there, and that the disk has room.",
        );
    }
    await keepOnly(new Set(parts.map(({ sha256 }) => frozenPartPath(sha256))));
}
