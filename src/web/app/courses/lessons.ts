/** Courses as this page loads them: a lesson when it is opened, the index of a course when somebody asks for it. */
import { msg, type Translatable } from "../../../shared/i18n/message";
import { DrydockError, textOf } from "../../../shared/errors";
import { checkKinds } from "../../../course/checks/registry";
import { readTerms, type Term } from "../../../course/format/glossary/terms";
import type { Lesson } from "../../../course/format/lesson";
import { unpackLesson } from "../../../course/format/packaging/unpack-lesson";
import {
    courseOf,
    glossaryPath,
    inCourse,
    indexPath,
    isExamCourse,
    lessonPath,
    searchPath,
} from "../../../course/format/lesson-address";
import { playgroundOf } from "../../../course/format/playground/playground";
import {
    readIndex,
    readPacked,
    type CourseIndex,
    type IndexedLesson,
    type LessonName,
} from "../../../course/format/packaging/packed-course";
import { readSearchTexts, type SearchText } from "../../../course/format/search-texts";
import { inLanguage } from "../../../course/format/translation/paths";
import { translateIndex } from "../../../course/format/translation/translate-lesson";
import { readTranslation, translator } from "../../../course/format/translation/translation";
import { lessonTranslations, offerLanguages, wantedLanguage } from "../../ui/translation/lesson-translations.svelte";

export interface LoadedLesson {
    lesson: Lesson;
    /** undefined: the playground. */
    part: LessonName | undefined;
    previous: LessonName | undefined;
    next: LessonName | undefined;
}

/** Requests a file below the page. */
export type FetchFile = (path: string) => Promise<Response>;

export class Lessons {
    readonly #indexes = new Map<string | undefined, Promise<CourseIndex>>();

    constructor(
        /** Identifies the student, for values that differ from one to the next. */
        private readonly seed: string,
        private readonly fetchFile: FetchFile,
        /** As in config.json. */
        private readonly playgrounds?: readonly string[],
    ) {}

    /**
     * Loads a course's index unless it is already there; undefined: the page's own course. Lessons have their ids
     * within the page. Rejects with "lesson.missing", "lesson.unreachable" or "lesson.outdated"; the next call tries
     * again.
     */
    loadIndex(course: string | undefined): Promise<CourseIndex> {
        const known = this.#indexes.get(course);
        // each exam shows another share of its course
        if (known && !isExamCourse(course)) return known;
        const path = indexPath(course);
        const what = course === undefined ? msg("The list of lessons") : msg('The course "{course}"', { course });
        const loading = this.#read(path, this.fetchFile(path), what, value => withIds(course, readIndex(value)));
        this.#indexes.set(course, loading);
        loading.catch(() => this.#indexes.delete(course));
        return loading;
    }

    /** As `loadIndex`, in the reader's language if the course has it. */
    async loadShownIndex(course: string | undefined): Promise<CourseIndex> {
        const index = await this.loadIndex(course);
        offerLanguages(index.course?.language, index.translations);
        const language = wantedLanguage(index.course?.language, index.translations);
        if (language === undefined) return index;
        const path = inLanguage(indexPath(course), language);
        return this.#read(path, this.fetchFile(path), path, readTranslation).then(
            translation => translateIndex(index, language, translator(translation)),
            (thrown: unknown) => {
                console.warn(thrown);
                return index;
            },
        );
    }

    /** What the search looks through, in the reader's language. Rejects as `loadIndex` does. */
    loadTexts(course: string | undefined): Promise<SearchText[]> {
        return this.#readTranslated(course, searchPath(course), msg("The text of the lessons"), value =>
            readSearchTexts(value).map(one => ({ ...one, lesson: inCourse(course, one.lesson) })),
        );
    }

    /** In the reader's language. Rejects as `loadIndex` does. */
    loadGlossary(course: string | undefined): Promise<Term[]> {
        return this.#readTranslated(course, glossaryPath(course), msg("The glossary"), readTerms);
    }

    /** The course has changed, or is gone. */
    forget(course: string): void {
        this.#indexes.delete(course);
        lessonTranslations.forget(course);
    }

    /**
     * `id`: within the page. `response`: an answer already requested. Rejects with "lesson.missing" if there is no such lesson,
     * "lesson.unreachable" if the server does not deliver it, "lesson.outdated" if this page cannot read it. `seed`: that
     * of an attempt at a drill, in place of the student's.
     */
    async load(id: string, response?: Promise<Response>, seed: string = this.seed): Promise<LoadedLesson> {
        const playground = playgroundOf(id);
        if (playground?.cluster && this.playgrounds?.includes(id) === false)
            throw missing(msg('The playground "{id}"', { id }));
        if (playground) return { lesson: playground, part: undefined, previous: undefined, next: undefined };
        const path = lessonPath(id);
        const loaded = await this.#read(
            path,
            response ?? this.fetchFile(path),
            msg('The lesson "{id}"', { id }),
            value => {
                const packed = readPacked(value);
                const lesson = unpackLesson(packed, checkKinds, seed);
                if (!lesson) throw new TypeError("its fields are not those that this page knows");
                const course = courseOf(id);
                const named = (name: string) => inCourse(course, name);
                const neighbour = (found: LessonName | undefined) => found && { ...found, id: named(found.id) };
                const requires = { ...lesson.requires, lessons: lesson.requires.lessons.map(named) };
                return {
                    lesson: { ...lesson, id: named(lesson.id), requires },
                    part: packed.part,
                    previous: neighbour(packed.previous),
                    next: neighbour(packed.next),
                };
            },
        );
        offerLanguages(loaded.lesson.language, loaded.lesson.translations?.languages);
        await lessonTranslations.load(loaded.lesson);
        return loaded;
    }

    /** Reads the file in the source language if its translation cannot be loaded. */
    async #readTranslated<T>(
        course: string | undefined,
        path: string,
        what: Translatable,
        parse: (value: unknown) => T,
    ): Promise<T> {
        const read = (from: string): Promise<T> => this.#read(from, this.fetchFile(from), what, parse);
        const index = await this.loadIndex(course);
        const language = wantedLanguage(index.course?.language, index.translations);
        return language === undefined ? read(path) : read(inLanguage(path, language)).catch(() => read(path));
    }

    async #read<T>(
        path: string,
        asked: Promise<Response>,
        what: Translatable,
        parse: (value: unknown) => T,
    ): Promise<T> {
        let text: string;
        try {
            const response = await asked;
            if (response.status === 404) throw missing(what);
            if (!response.ok) throw new Error(`status ${response.status} for ${path}`);
            text = await response.text();
        } catch (thrown) {
            if (thrown instanceof DrydockError) throw thrown;
            throw new DrydockError(
                "lesson.unreachable",
                msg("{what} could not be loaded: {reason}", { what, reason: textOf(thrown) }),
                msg("Check the connection to the server, then try again."),
                { cause: thrown },
            );
        }
        try {
            return parse(JSON.parse(text));
        } catch (thrown) {
            throw new DrydockError(
                "lesson.outdated",
                msg("{what} is not compatible with this version of the page.", { what }),
                msg("Drydock was probably updated. Reload the page; files and progress are kept."),
                { cause: thrown },
            );
        }
    }
}

function withIds(course: string | undefined, index: CourseIndex): CourseIndex {
    const named = <Indexed extends IndexedLesson>(lesson: Indexed): Indexed => ({
        ...lesson,
        id: inCourse(course, lesson.id),
        needs: lesson.needs.map(id => inCourse(course, id)),
    });
    return {
        ...index,
        parts: index.parts.map(part => ({ ...part, lessons: part.lessons.map(named) })),
        ...(index.drills && { drills: index.drills.map(named) }),
    };
}

const missing = (what: Translatable) =>
    new DrydockError(
        "lesson.missing",
        msg("{what} does not exist here.", { what }),
        msg("Choose one from the lessons menu."),
    );
