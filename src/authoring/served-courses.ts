/** Courses that the server has beside the page's own: packed again when their author has changed something. */
import { readFile } from "node:fs/promises";
import { messageOf } from "../shared/errors";
import { FROZEN_LOCK, frozenPartPath, isFrozenPart } from "../shared/domain/frozen-paths";
import { checkKinds } from "../course/checks/registry";
import { locate } from "../shared/node/file-serving/files";
import { readFrozen } from "../image/headless/frozen/folder";
import { partsOf, type FrozenPart } from "../sandbox/internet/frozen/lock";
import { packCourse } from "../course/format/packaging/pack-course";
import {
    inCourse,
    ownCourse,
    readCourse,
    refuseBroken,
    refuseExam,
    refuseTaken,
    type CourseFolder,
} from "./course-folder";
import { stateOf } from "./folder-changes";
import { formatProblems } from "./lint/lint";
import { describePublication } from "./publication";
import { readLessons } from "./read-lessons";
import type { IsSelected } from "./selection";

interface Packed {
    files: ReadonlyMap<string, string | Uint8Array>;
    /** What its author was told about it. */
    published: string;
}

interface Course {
    id: string;
    shown: string;
    folder: string;
    /** What the folder was like when it was packed. */
    state: string;
    packed: Promise<Packed>;
    isSelected: IsSelected | undefined;
}

export class ServedCourses {
    readonly #courses: Map<string, Course>;

    private constructor(
        courses: readonly Course[],
        private readonly tell: (text: string) => void,
    ) {
        this.#courses = new Map(courses.map(course => [course.id, course]));
    }

    /** Rejects as `readCourse` and `readFrozen` do, and with "course.broken" or "course.duplicate-id". `tell` gets mistakes, and what is published. */
    static async open(
        named: readonly string[],
        tell: (text: string) => void,
        isSelected?: IsSelected,
    ): Promise<ServedCourses> {
        if (named.length === 0) return new ServedCourses([], tell);
        const read: CourseFolder[] = [await ownCourse()];
        for (const name of named) {
            const course = await readCourse(name);
            refuseBroken(course);
            refuseExam(course);
            refuseTaken(course, read);
            await readFrozen(course);
            read.push(course);
        }
        return ServedCourses.#serve(read.slice(1), tell, isSelected);
    }

    /** For an author's own eyes, so it may be for exams. Rejects as `open` does otherwise. */
    static async forPreview(name: string): Promise<ServedCourses> {
        const course = await readCourse(name);
        refuseBroken(course);
        refuseTaken(course, [await ownCourse()]);
        await readFrozen(course);
        return ServedCourses.#serve([course], () => undefined); // the page tells the mistakes
    }

    /** The course that comes with Drydock, as it is on disk now. */
    static async own(): Promise<ServedCourses> {
        return ServedCourses.#serve([await ownCourse()], () => undefined);
    }

    static async #serve(
        read: readonly CourseFolder[],
        tell: (text: string) => void,
        isSelected?: IsSelected,
    ): Promise<ServedCourses> {
        return new ServedCourses(
            await Promise.all(
                read.map(async ({ about, shown, folder, files }) => ({
                    id: about.id,
                    shown,
                    folder,
                    state: await stateOf(folder),
                    packed: Promise.resolve(pack(files, { id: about.id, shown, isSelected }, tell)),
                    isSelected,
                })),
            ),
            tell,
        );
    }

    get ids(): string[] {
        return [...this.#courses.keys()];
    }

    /** A file as `packCourse` names it, without "lessons/" in front, or a frozen one; undefined if there is none. */
    async file(id: string, path: string): Promise<string | Uint8Array | undefined> {
        const course = this.#courses.get(id);
        if (!course) return undefined;
        if (path === FROZEN_LOCK || isFrozenPart(path)) {
            const file = await locate(course.folder, path);
            return file === undefined ? undefined : readFile(file);
        }
        await this.#refresh(course);
        return (await course.packed).files.get(`lessons/${path}`);
    }

    /** All files of a course but those of `frozenParts`, by the paths that `file` takes. */
    async files(id: string): Promise<Map<string, string | Uint8Array>> {
        const course = this.#courses.get(id);
        if (course) await this.#refresh(course);
        const packed = await course?.packed;
        const files = new Map(
            [...(packed?.files ?? [])].map(([path, content]) => [path.slice("lessons/".length), content]),
        );
        const lock = await this.file(id, FROZEN_LOCK);
        return lock === undefined ? files : files.set(FROZEN_LOCK, lock);
    }

    /** As the lockfile describes them, by path: they are too large to read for a listing. */
    async frozenParts(id: string): Promise<Map<string, FrozenPart>> {
        const course = this.#courses.get(id);
        const projects = course ? (await readFrozen(course)).projects : [];
        return new Map(partsOf(projects).map(part => [frozenPartPath(part.sha256), part]));
    }

    async #refresh(course: Course): Promise<void> {
        try {
            const state = await stateOf(course.folder);
            if (state === course.state) return;
            course.state = state;
            const { published } = await course.packed;
            const packed = readLessons(course.folder, course.shown).then(files =>
                pack(files, course, this.tell, published),
            );
            packed.catch(() => undefined); // awaited below
            await packed;
            course.packed = packed;
        } catch (thrown) {
            this.tell(`${course.shown} could not be read; the page gets it as it was. ${messageOf(thrown)}`);
        }
    }
}

/** `told`: as `Packed.published`, of the version before; it is not repeated. */
function pack(
    files: CourseFolder["files"],
    { id, shown, isSelected }: Pick<Course, "id" | "shown" | "isSelected">,
    tell: (text: string) => void,
    told?: string,
): Packed {
    const {
        files: packed,
        problems,
        publication,
    } = packCourse(files, checkKinds, undefined, isSelected?.bind(undefined, id));
    const published = describePublication(shown, publication);
    if (published !== told) tell(published);
    if (problems.length > 0)
        tell(`The course in ${shown} has mistakes:\n${formatProblems(problems.map(one => inCourse(shown, one)))}`);
    return { files: packed, published };
}
