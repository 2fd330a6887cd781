/** Notices that an author has saved something below a folder. */
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { delay } from "../shared/async/abort";
import { listCourse } from "./list-course";
import { sourceFolder } from "./read-lessons";

/**
 * Milliseconds between two looks. The file system's own notices miss files that an editor replaces instead of writing,
 * and everything on network drives; a course has few files to look at.
 */
const LOOK_EVERY = 300;

const pathsIn = async (folder: string): Promise<string[]> =>
    (await listCourse(folder)).filter(({ kind }) => kind !== "link").map(({ path }) => path);

/** Another text when a file has come, gone or been written, also in the course that it is a remix of. */
export async function stateOf(folder: string): Promise<string> {
    const paths = await pathsIn(folder);
    const source = await sourceFolder(folder, paths);
    // the parser reports a source that is missing
    const borrowed = source === undefined ? [] : await pathsIn(source).catch(() => []);
    const files = [...paths.map(path => join(folder, path)), ...borrowed.map(path => join(source!, path))];
    const states = await Promise.all(
        files.map(async path => {
            const { mtimeMs, size } = await stat(path);
            return `${path} ${mtimeMs} ${size}`;
        }),
    );
    return states.join("\n");
}

/**
 * Calls `onChange` after each change below one of the folders, once the files are at rest: an editor that saves all of
 * its files causes one call. Resolves when the signal aborts.
 */
export async function followChanges(
    folders: readonly string[],
    onChange: () => void,
    signal: AbortSignal,
    every = LOOK_EVERY,
): Promise<void> {
    // a file that vanishes during the look is a change, too
    const look = () => Promise.all(folders.map(stateOf)).then(String, () => "changing");
    let told = await look();
    let before = told;
    while (!signal.aborted) {
        await delay(every, signal).catch(() => undefined); // the loop ends
        const now = await look();
        if (!signal.aborted && now === before && now !== told && now !== "changing") {
            told = now;
            onChange();
        }
        before = now;
    }
}
