/** The instructor's copy of the lessons, read from the same published files that the page gets. */
import { DrydockError, messageOf } from "../../shared/errors";
import type { Stop } from "../../shared/async/lifetime";
import { Signal } from "../../shared/state/store";
import { checkKinds } from "../../course/checks/registry";
import type { FileContent } from "../../course/format/file-tree";
import type { Lesson } from "../../course/format/lesson";
import { courseOf, inCourse, indexPath, isExamLesson, lessonPath } from "../../course/format/lesson-address";
import { unpackLesson } from "../../course/format/packaging/unpack-lesson";
import { readIndex, readPacked, type CourseIndex } from "../../course/format/packaging/packed-course";
import type { WrittenContent } from "../../course/format/packaging/written-content";
import { changedTargets, outlineOf, type CatalogLesson, type CourseOutline } from "./assignments/course-outline";
import type { ExamCourse } from "./exams/exam-course";

export interface PublishedLessons {
    /** Ids of the courses beside the page's own. */
    readonly courses: readonly string[];
    /** `path`: below the site, such as "lessons/index.json". undefined if there is no such file. */
    read(path: string): Promise<string | undefined>;
}

export type { CatalogLesson };

export interface CatalogDrill {
    id: string;
    title: string;
    /** Ids of lessons. */
    practises: string[];
}

export interface CatalogCourse {
    lessons: readonly CatalogLesson[];
    drills: readonly CatalogDrill[];
    /** By path below /courses/<id>/. */
    files: ReadonlyMap<string, FileContent>;
}

/** For a question's wording, in which values differ from one student to the next. */
const EXAMPLE_SEED = "0".repeat(16);

export function lessonsIn(course: string | undefined, { course: about, parts }: CourseIndex): CatalogLesson[] {
    return parts.flatMap(part =>
        part.lessons.map(lesson => ({
            id: inCourse(course, lesson.id),
            title: lesson.title,
            course: about?.title ?? course ?? "Lessons",
            part: part.title,
            ...(!lesson.id.startsWith(`${part.id}/`) && { partId: inCourse(course, part.id) }),
            version: lesson.version,
            challenge: lesson.challenge ?? false,
            ...(lesson.project && { project: true }),
            steps: lesson.steps.map(step => ({ ...step, points: about?.practice ? 0 : step.points })),
            ...(about?.scoring && { scoring: about.scoring }),
        })),
    );
}

export const drillsIn = (course: string | undefined, { drills = [] }: CourseIndex): CatalogDrill[] =>
    drills.map(({ id, title, needs }) => ({
        id: inCourse(course, id),
        title,
        practises: needs.map(lesson => inCourse(course, lesson)),
    }));

export class Catalog {
    /** Shared by the catalogs of all classes. */
    #served = {
        lessons: new Map<string, CatalogLesson>(),
        drills: [] as CatalogDrill[],
        source: "",
        changed: new Signal<void>(),
    };
    #own: ReadonlyMap<string, CatalogCourse> = new Map();
    #marked: { outline: CourseOutline; lessons: ReadonlyMap<string, CatalogLesson> } | undefined;

    constructor(
        private readonly published: PublishedLessons,
        private readonly exams: readonly ExamCourse[] = [],
    ) {}

    /** For a class with these courses of its own, by id. They may change. */
    withCourses(own: ReadonlyMap<string, CatalogCourse>): Catalog {
        const catalog = new Catalog(this.published, this.exams);
        catalog.#served = this.#served;
        catalog.#own = own;
        return catalog;
    }

    /** Whether all classes have it. */
    servesCourse(id: string): boolean {
        return this.published.courses.includes(id);
    }

    /** What the class marks by; see assignments/pins.ts. */
    get outline(): CourseOutline {
        return this.#marked?.outline ?? outlineOf(this.currentLessons);
    }

    markBy(outline: CourseOutline): void {
        this.#marked = { outline, lessons: new Map(outline.lessons.map(lesson => [lesson.id, lesson])) };
    }

    /** As the class marks them, which includes lessons in use that the course has revised or removed. */
    get lessons(): CatalogLesson[] {
        return [...this.outline.lessons];
    }

    lesson(id: string): CatalogLesson | undefined {
        return this.#marked ? this.#marked.lessons.get(id) : this.current(id);
    }

    /** The parts and lessons whose outline differs from the current course. */
    get changedTargets(): string[] {
        return changedTargets(this.outline, this.currentLessons);
    }

    /** Called during a `refresh` that finds a change, by any class's catalog. */
    onChange(listener: () => void): Stop {
        return this.#served.changed.listen(listener);
    }

    /** As students get them, and as a replay runs them. */
    get currentLessons(): CatalogLesson[] {
        return [...this.#served.lessons.values(), ...[...this.#own.values()].flatMap(({ lessons }) => lessons)];
    }

    current(id: string): CatalogLesson | undefined {
        return this.#served.lessons.get(id) ?? this.#own.get(courseOf(id) ?? "")?.lessons.find(one => one.id === id);
    }

    /** They are not among the lessons, so they cannot be assigned, marked or linked. */
    get drills(): CatalogDrill[] {
        return [...this.#served.drills, ...[...this.#own.values()].flatMap(({ drills }) => drills)];
    }

    /** What a page needs to show these challenges of exams, by path below the site. */
    examFiles(ids: readonly string[]): Record<string, WrittenContent> {
        return Object.fromEntries(this.exams.flatMap(course => course.filesOf(ids)));
    }

    /** Resolves to whether anything has changed. Rejects with "class.lessons-unreadable", and stays as it was. */
    async refresh(): Promise<boolean> {
        const courses = [undefined, ...this.published.courses];
        try {
            const texts = await Promise.all(courses.map(course => this.published.read(indexPath(course))));
            const source = JSON.stringify(texts);
            if (source === this.#served.source) return false;
            const indexes = texts.flatMap((text, at) =>
                text === undefined ? [] : { course: courses[at], index: readIndex(JSON.parse(text)) },
            );
            const lessons = indexes.flatMap(({ course, index }) => lessonsIn(course, index));
            lessons.push(...this.exams.flatMap(({ id, index }) => lessonsIn(id, index)));
            if (lessons.length === 0) throw new Error("there are none");
            this.#served.lessons = new Map(lessons.map(lesson => [lesson.id, lesson]));
            this.#served.drills = indexes.flatMap(({ course, index }) => drillsIn(course, index));
            this.#served.source = source;
        } catch (thrown) {
            throw new DrydockError(
                "class.lessons-unreadable",
                `The class's lessons cannot be read (${messageOf(thrown)}).`,
                "Check the folders given with --course. For a portable folder, make it again.",
            );
        }
        this.#served.changed.emit();
        return true;
    }

    /** The current lesson in full, with one student's values. undefined if the course no longer has it. */
    async example(id: string, seed: string = EXAMPLE_SEED): Promise<Lesson | undefined> {
        const [path, course = ""] = [lessonPath(id), courseOf(id)];
        const own = isExamLesson(id)
            ? this.examFiles([id])[path]
            : this.#own.get(course)?.files.get(path.slice(`courses/${course}/`.length));
        const text = typeof own === "string" ? own : await this.published.read(path);
        return text === undefined ? undefined : unpackLesson(readPacked(JSON.parse(text)), checkKinds, seed);
    }
}
