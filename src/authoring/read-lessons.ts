/** Reads lessons from disk, in the form that the parser takes. */
import { existsSync } from "node:fs";
import { readFile, stat } from "node:fs/promises";
import { join, resolve } from "node:path";
import { root } from "../shared/node/project";
import type { FileContent } from "../course/format/file-tree";
import type { Problem } from "../course/format/lesson";
import { CourseFiles } from "../course/format/read/course-files";
import { SizeLimits } from "../course/format/read/limits";
import { lessonFolders } from "../course/format/read/lesson-folders";
import { isParsedName, REMIX_FILE, standardPath } from "../course/format/read/names";
import { borrowLessons } from "../course/format/remix/borrow";
import { OWN_COURSE, readRemix } from "../course/format/remix/schema";
import { readPackage, type OpenedPackage } from "../course/format/packaging/course-package";
import type { Bytes } from "../shared/bytes/bytes";
import { listCourse, unreadable } from "./list-course";

/** The course that comes with Drydock. */
export const lessonsFolder = join(root, "lessons");

/**
 * The files of the course in `folder` (default: the project's lessons), by their path below it with "lessons/" in front,
 * whatever the folder's own name is. A file that no lesson can use is listed as empty. `shown`: the folder for messages.
 * A remix comes with the lessons that it lists. Rejects with "course.too-large" and "course.unreadable".
 */
export const readLessons = (folder = lessonsFolder, shown = folder): Promise<CourseFiles> =>
    readWithSources(folder, shown, 0);

/** `content`: a .drydock file. A remix in it gets today's lessons of Drydock's own course. Rejects as `readPackage` does. */
export async function readUploaded(content: Bytes): Promise<OpenedPackage> {
    const opened = await readPackage(new Blob([content]));
    await addBorrowed(opened.files, undefined, 0);
    return opened;
}

/** The folder of the course that the remix in `folder` takes its lessons from, unless that is Drydock's own. */
export async function sourceFolder(folder: string, paths: readonly string[]): Promise<string | undefined> {
    const path = paths.find(one => `lessons/${standardPath(one)}` === REMIX_FILE);
    if (path === undefined) return undefined;
    const { remix } = readRemix(CourseFiles.from(new Map([[path, await readFile(join(folder, path))]])));
    return remix && remix.from !== OWN_COURSE ? folderNamed(remix.from, folder) : undefined;
}

/** Remixes of remixes. The limit also ends a circle. */
const DEEPEST = 4;

const folderNamed = (from: string, folder: string): string => resolve(folder, from.replaceAll("\\", "/"));

async function readWithSources(folder: string, shown: string, depth: number): Promise<CourseFiles> {
    const files = await readFolder(folder, shown);
    await addBorrowed(files, folder, depth);
    return files;
}

/** `folder`: undefined for a course from a file, which must not lead to this computer's folders. */
async function addBorrowed(files: CourseFiles, folder: string | undefined, depth: number): Promise<void> {
    const { remix, problems } = readRemix(files);
    files.problems.push(...problems);
    if (!remix) return;
    const { from, yaml } = remix;
    const refuse = (message: string, advice: string): void =>
        void files.problems.push({
            file: REMIX_FILE,
            line: yaml.lineOf(["from"]),
            code: "lesson.no-source",
            message,
            advice,
        });
    if (from === OWN_COURSE) return borrowLessons(files, remix, await readFolder(lessonsFolder, "lessons"));
    if (folder === undefined)
        return refuse(
            `This remix takes lessons from the folder ${from}, which an upload does not have.`,
            "Upload what `course pack` makes of it, or give the server its folder with --course.",
        );
    const other = folderNamed(from, folder);
    const source =
        existsSync(other) &&
        depth < DEEPEST &&
        (await stat(other)).isDirectory() &&
        (await readWithSources(other, from, depth + 1));
    const deeper = source && source.problems.find(({ code }) => code === "lesson.no-source");
    if (depth === DEEPEST)
        refuse(
            `Remixes take lessons from each other in a circle, or more than ${DEEPEST} deep.`,
            "Name the original course.",
        );
    else if (deeper) refuse(deeper.message, deeper.advice);
    else if (!source || lessonFolders(source).size === 0)
        refuse(`There is no course in ${from}.`, `Write "${OWN_COURSE}", or a course's folder relative to this one.`);
    else borrowLessons(files, remix, source);
}

async function readFolder(folder: string, shown: string): Promise<CourseFiles> {
    const listed = await listCourse(folder, shown);
    const refuse = (path: string) => (cause: unknown) => Promise.reject(unreadable(`${shown}/${path}`, cause));
    const limits = new SizeLimits(`${shown}/`);
    const usable = listed.filter(({ kind }) => kind === "usable");
    const sizes = await Promise.all(usable.map(({ path }) => stat(join(folder, path)).catch(refuse(path))));
    usable.forEach(({ path }, index) => limits.add(path, sizes[index]!.size));

    const saved = new Map<string, FileContent>();
    for (const { path, kind } of listed) {
        if (kind === "link") continue;
        const content = kind === "other" ? "" : new Uint8Array(await readFile(join(folder, path)).catch(refuse(path)));
        saved.set(`lessons/${path}`, content);
    }
    const files = CourseFiles.from(saved);
    for (const { path, kind } of listed)
        if (kind === "link" && (/^\d\d-/.test(path) || isParsedName(path))) files.problems.push(notFollowed(path));
    return files;
}

/** A course may come from anybody, and a link could publish any file of this computer. */
const notFollowed = (path: string): Problem => ({
    file: `lessons/${path}`,
    line: 1,
    code: "lesson.symbolic-link",
    message: "This is a symbolic link, so it is left out.",
    advice: "Put a copy of what it leads to in its place.",
    note: true,
});
