/** Where something new goes in a course: its folder's number, and what is there already. Nothing is ever overwritten. */
import { existsSync, statSync } from "node:fs";
import { mkdir, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as v from "valibot";
import { DrydockError } from "../../shared/errors";
import { requireCheckout } from "../../shared/node/project";
import { COURSE_FILE } from "../../course/format/parse/course-file";
import { textOf, type FileContent } from "../../course/format/file-tree";
import type { CourseFiles } from "../../course/format/read/course-files";
import { name } from "../../course/format/schema/schema";
import { locate } from "../course-folder";
import { idIn } from "../../course/format/read/lesson-folders";
import { lessonsFolder, readLessons } from "../read-lessons";

export interface OpenCourse {
    /** As the person named it. */
    shown: string;
    /** Absolute. */
    folder: string;
    /** By path with "lessons/" in front, as the parser takes them. */
    files: CourseFiles;
}

/** `named`: undefined for Drydock's own course. Rejects with "course.missing". A course may still be without parts. */
export async function openCourse(named: string | undefined): Promise<OpenCourse> {
    if (named === undefined)
        requireCheckout("Adding to Drydock's own course", "Name your course with --course FOLDER.");
    const shown = named?.replace(/(?<=.)\/+$/, "") ?? "lessons";
    const folder = named === undefined ? lessonsFolder : locate(named);
    const missing = (message: string) =>
        new DrydockError(
            "course.missing",
            message,
            `Name the folder of a course after --course, or make one: npm run drydock -- new course ${shown}`,
        );
    if (!existsSync(folder) || !statSync(folder).isDirectory()) throw missing(`There is no folder ${shown}.`);
    const files = await readLessons(folder, shown);
    if (!files.has(COURSE_FILE) && partFolders(files).size === 0)
        throw missing(`The folder ${shown} is not a course: it has neither course.yaml nor a part.`);
    return { shown, folder, files };
}

/** The folder of each part below the course's, by the part's id. */
export function partFolders(files: ReadonlyMap<string, FileContent>): Map<string, string> {
    const folders = new Map<string, string>();
    for (const [path, content] of files) {
        const folder = /^lessons\/([^/]+)\/part\.yaml$/.exec(path)?.[1];
        const id = folder === undefined ? undefined : idIn(textOf(content));
        if (folder !== undefined && id !== undefined) folders.set(id, folder);
    }
    return folders;
}

/** "03-" if the highest number in the folder is 02. Rejects with "new.full" after 99. */
export async function nextNumber(folder: string): Promise<string> {
    const used = (await readdir(folder)).map(entry => Number(/^(\d\d)-/.exec(entry)?.[1] ?? 0));
    const next = Math.max(0, ...used) + 1;
    if (next > 99)
        throw new DrydockError(
            "new.full",
            `${folder} has a folder with the number 99, and there is none after it.`,
            "Give the folders lower numbers: 01, 02, 03.",
        );
    return String(next).padStart(2, "0");
}

/** Throws "new.bad-id". `what`: "a part", for the sentence. */
export function requireId(id: string, what: string): void {
    if (v.safeParse(name, id).success) return;
    const near = id
        .normalize("NFKD")
        .toLowerCase()
        .replace(/[^a-z0-9]+/g, "-")
        .replace(/^-+|-+$/g, "");
    throw new DrydockError(
        "new.bad-id",
        `"${id}" cannot be the id of ${what}.`,
        `Use lower-case letters, digits and single hyphens${near === "" ? "" : `: ${near}`}.`,
    );
}

export const taken = (message: string, advice: string): DrydockError => new DrydockError("new.exists", message, advice);

/** Writes the files of a folder that must not hold anything yet; `shown` is its name for people. Rejects with "new.exists" or "new.cannot-write". */
export async function writeFolder(
    folder: string,
    shown: string,
    files: Readonly<Record<string, FileContent>>,
): Promise<void> {
    // what begins with a dot may be there: people often begin with `git init`
    const there = existsSync(folder) && (!statSync(folder).isDirectory() || (await readdir(folder)).some(isVisible));
    if (there) throw taken(`${shown} is there already.`, "Choose another name; nothing was changed.");
    try {
        for (const [path, text] of Object.entries(files)) {
            const parts = path.split("/");
            await mkdir(join(folder, ...parts.slice(0, -1)), { recursive: true });
            await writeFile(join(folder, path), text, { flag: "wx" });
        }
    } catch (thrown) {
        throw new DrydockError(
            "new.cannot-write",
            `${shown} could not be written.`,
            "Choose a folder that you may write to.",
            { cause: thrown },
        );
    }
}

const isVisible = (entry: string): boolean => !entry.startsWith(".");
