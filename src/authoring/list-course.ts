/** Lists a course's folder without reading a file. */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../shared/errors";
import { isPublishedBeside } from "../course/format/markdown/markdown";
import { LIMITS } from "../course/format/read/limits";
import {
    isIgnored,
    isInTree,
    isParsedName,
    isTranslationName,
    lessonFolderOf,
    standardPath,
} from "../course/format/read/names";

export interface ListedFile {
    /** Below the folder, with "/" between its parts. */
    path: string;
    /** "other": no lesson can use it, such as slides or a video. */
    kind: "usable" | "other" | "link";
}

/** Other files are listed only to tell the author that they are left out. Beyond so many, their folders are skipped. */
const MOST_OTHERS = 5_000;

/** Without litter, sorted in each folder. `shown`: the folder for messages. Rejects with "course.unreadable". */
export async function listCourse(folder: string, shown = folder): Promise<ListedFile[]> {
    const listed: ListedFile[] = [];
    const lessons = new Set<string | undefined>();
    let [usable, others] = [0, 0];
    const isUsable = (path: string): boolean => {
        const [part, lesson, ...rest] = standardPath(path).split("/");
        const own = rest.join("/");
        return (
            isParsedName(path) ||
            isTranslationName(path) ||
            (lessons.has(`${part}/${lesson}`) && (isInTree(own) || isPublishedBeside(own)))
        );
    };
    async function walk(above: string, depth: number): Promise<void> {
        const isNeeded = depth === 0 || isUsable(`${above}file`) || (depth < 3 && /(^|\/)\d\d-[^/]*\/$/.test(above));
        const mayBeUsable = depth < 3 || lessons.has(above.split("/", 2).join("/"));
        // one more than the limit is enough to refuse the course
        if (usable > LIMITS.files || (!mayBeUsable && others > MOST_OTHERS)) return;
        const entries = await readdir(join(folder, above), { withFileTypes: true }).catch((cause: unknown) => {
            if (isNeeded) throw unreadable(`${shown}/${above}`, cause);
            return [];
        });
        const kept = entries.filter(({ name }) => !isIgnored(above + name));
        kept.sort((one, other) => (one.name < other.name ? -1 : 1));
        for (const entry of kept) if (!entry.isDirectory()) lessons.add(lessonFolderOf(above + entry.name));
        for (const entry of kept) {
            const path = above + entry.name;
            if (entry.isDirectory()) await walk(`${path}/`, depth + 1);
            else if (entry.isSymbolicLink()) listed.push({ path, kind: "link" });
            else if (entry.isFile()) {
                const kind = isUsable(path) ? "usable" : "other";
                listed.push({ path, kind });
                if (kind === "usable") usable++;
                else others++;
            }
        }
    }
    await walk("", 0);
    return listed;
}

export const unreadable = (shown: string, cause: unknown): DrydockError =>
    new DrydockError(
        "course.unreadable",
        `${shown} cannot be read.`,
        "Check that it exists and that you may read it.",
        {
            cause,
        },
    );
