/** A course from the board, as students get it: without solutions and hidden checks. */
import { readUploaded } from "../../../authoring/read-lessons";
import { checkKinds } from "../../../course/checks/registry";
import type { FileContent } from "../../../course/format/file-tree";
import { INDEX_PATH } from "../../../course/format/lesson-address";
import { packCourse } from "../../../course/format/packaging/pack-course";
import { readIndex } from "../../../course/format/packaging/packed-course";
import { comesFromWithholding } from "../../../course/format/packaging/withheld";
import type { Bytes } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import type { ClassCourse } from "../../api/course-routes";
import { drillsIn, lessonsIn, type CatalogCourse } from "../catalog";
import { refusal } from "../refusal";

export interface UploadedCourse extends CatalogCourse {
    about: ClassCourse;
    bytes: number;
}

const refuse = (message: string, advice: string): DrydockError => refusal("class.bad-request", message, advice);

/** `content`: a .drydock file. Rejects with "class.bad-request". */
export async function openUploaded(content: Bytes, publishedAt: number): Promise<UploadedCourse> {
    const { about, files: sources } = await readUploaded(content).catch((thrown: unknown) => {
        throw thrown instanceof DrydockError ? refuse(thrown.message, thrown.advice) : thrown;
    });
    const { id, title } = about;
    if (about.exam)
        throw refuse(
            `"${title}" is a course for exams, and publishing would show it to students at once.`,
            "Give it to the server with --course instead.",
        );
    const packed = packCourse(sources, checkKinds, undefined, undefined, true);
    // a check with a mistake is left out, and its step would pass without it
    const mistake = packed.problems.find(problem => !problem.note && !comesFromWithholding(problem, sources));
    if (mistake) throw refuse(`${inFolder(mistake.file)}:${mistake.line}: ${mistake.message}`, mistake.advice);
    const index = readIndex(JSON.parse(packed.files.get(INDEX_PATH) as string));
    const [lessons, drills] = [lessonsIn(id, index), drillsIn(id, index)];
    if (lessons.length + drills.length === 0)
        throw refuse(`"${title}" has no lesson.`, "Add one, and publish it again.");
    const files = new Map<string, FileContent>([...packed.files].map(([path, one]) => [inFolder(path), one]));
    const hasHiddenChecks = [...sources.keys()].some(path => /^lessons\/[^/]+\/[^/]+\/hidden\.yaml$/.test(path));
    return {
        about: { id, title, lessons: lessons.length, hasHiddenChecks, publishedAt },
        lessons,
        drills,
        files,
        bytes: [...files.values()].reduce((sum, { length }) => sum + length, 0),
    };
}

const inFolder = (path: string): string => path.replace(/^lessons\//, "");
