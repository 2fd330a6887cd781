/** The courses of the start page: the page's own, those that the server has beside it, and those opened from files. */
import { t } from "../../../shared/i18n/translate";
import { asDrydockError, translateError } from "../../../shared/errors";
import { Store } from "../../../shared/state/store";
import { earlierResults } from "../../../course/runner/earlier-results";
import { scoreOf } from "../../../course/runner/scoring/score";
import { withCopyNumber } from "../../../course/format/lesson-address";
import type { CourseIndex } from "../../../course/format/packaging/packed-course";
import type { SearchableCourse } from "../../ui/search/lesson-search.svelte";
import type { ProgressStore, StoredProgress } from "../../../shared/storage/stores";
import type { HandIns } from "../../ui/hand-in/hand-ins";
import type { CourseList, CourseListState, CourseOnShow, Trouble } from "../../ui/course-pages/course-list";
import { language } from "../../ui/translation/language.svelte";
import { progressIn } from "./finished";
import { lastLesson } from "../startup/last-lesson";
import type { Lessons } from "./lessons";
import type { OpenedCourses } from "./opened-courses";
import { chooseId, type EarlierWork } from "./same-id";

export interface CourseListOptions extends EarlierWork {
    lessons: Pick<Lessons, "loadShownIndex" | "loadTexts" | "forget">;
    opened: Pick<OpenedCourses, "ids" | "copiesOf" | "add" | "remove">;
    progress: ProgressStore;
    /** Ids of the courses that the server has beside the page's own. */
    served: readonly string[];
    /** Whether the page's own course has a lesson. */
    own: boolean;
    playgrounds?: CourseList["playgrounds"];
    handIns?: HandIns;
    content?: CourseList["content"];
}

export class Courses extends Store<CourseListState> implements CourseList {
    #ofClass: readonly string[] = [];

    constructor(private readonly options: CourseListOptions) {
        super({ loading: true, courses: [], last: undefined, troubles: [], told: "" });
        language.switched.listen(() => void this.load());
    }

    get handIns(): HandIns | undefined {
        return this.options.handIns;
    }

    get content(): CourseList["content"] {
        return this.options.content;
    }

    get playgrounds(): CourseList["playgrounds"] {
        return this.options.playgrounds;
    }

    load(): Promise<void> {
        return this.#load([], "");
    }

    /** Lists the courses of the student's class too, which its instructor may publish at any time. */
    async showOfClass(ids: readonly string[]): Promise<void> {
        if (ids.join() === this.#ofClass.join()) return;
        this.#ofClass = ids;
        await this.load();
    }

    async open(file: Blob): Promise<void> {
        const { opened, lessons } = this.options;
        try {
            const id = await opened.add(file, async course =>
                chooseId(course, await opened.copiesOf(course.id), this.options),
            );
            if (id === undefined) return await this.load();
            lessons.forget(id);
            await this.#load([], t("The course has been added."));
        } catch (thrown) {
            await this.#load(
                [troubleOf(thrown, t("This file could not be opened."), t("Choose a packed course."))],
                "",
            );
        }
    }

    async remove(id: string): Promise<void> {
        const { opened, lessons } = this.options;
        try {
            await opened.remove(id);
            lessons.forget(id);
            await this.#load([], t("The course has been removed. Your progress in it is still saved."));
        } catch (thrown) {
            await this.#load([troubleOf(thrown, t("The course could not be removed."), t("Reload the page."))], "");
        }
    }

    async searchable(): Promise<SearchableCourse[]> {
        const { lessons } = this.options;
        return Promise.all(
            (await this.#ids()).map(async id => ({
                id,
                title: (await lessons.loadShownIndex(id)).course?.title ?? id ?? "",
                texts: await lessons.loadTexts(id),
            })),
        );
    }

    /** undefined: the page's own course. */
    async #ids(): Promise<(string | undefined)[]> {
        const { own, served, opened } = this.options;
        return [...(own ? [undefined] : []), ...new Set([...served, ...this.#ofClass, ...(await opened.ids())])];
    }

    async #load(before: readonly Trouble[], told: string): Promise<void> {
        const troubles = [...before];
        const [ofClass, chosen] = [this.#ofClass, language.chosen];
        const ids = await this.#ids();
        const kept = await this.options.opened.ids();
        const found = await Promise.all(
            ids.map(async id => {
                try {
                    return { ...(await this.#read(id)), kept: id !== undefined && kept.includes(id) };
                } catch (thrown) {
                    const message =
                        id === undefined
                            ? t("The course of this page could not be read.")
                            : t('The course "{id}" could not be read.', { id });
                    troubles.push(troubleOf(thrown, message, t("Reload the page.")));
                    return undefined;
                }
            }),
        );
        if (ofClass !== this.#ofClass || chosen !== language.chosen) return this.#load(before, told);
        const courses = found.filter(course => course !== undefined);
        for (const { id, title, kept } of courses)
            if (kept && [...this.options.served, ...ofClass].includes(id!))
                troubles.push({
                    message: t("Your imported course “{title}” hides this site's course with the same id.", { title }),
                    advice: t("Remove yours to use the site's, which then gets your progress and files."),
                });
        this.set({ loading: false, courses, last: lastLesson(), troubles, told });
    }

    async #read(id: string | undefined): Promise<CourseOnShow> {
        const index = await this.options.lessons.loadShownIndex(id);
        return onShow(id, index, await progressIn(index, this.options.progress));
    }
}

function troubleOf(thrown: unknown, otherwise: string, advice: string): Trouble {
    return translateError(asDrydockError(thrown, "course.failed", otherwise, advice));
}

function onShow(
    id: string | undefined,
    index: CourseIndex,
    progress: ReadonlyMap<string, StoredProgress>,
): CourseOnShow {
    return {
        id,
        title: withCopyNumber(index.course?.title ?? id ?? t("Lessons"), id ?? ""),
        summary: index.course?.summary ?? "",
        language: index.course?.language ?? "en",
        practice: index.course?.practice ?? false,
        ...(index.glossary && { glossary: true }),
        parts: index.parts.map(part => ({
            ...part,
            lessons: part.lessons.map(lesson => {
                const here = progress.get(lesson.id)!;
                const score = scoreOf({ steps: lesson.steps, scoring: index.course?.scoring }, here);
                const steps = lesson.steps.map(step => ({
                    ...step,
                    ...score.steps[step.id]!,
                    passedAt: here.passed[step.id]?.at,
                }));
                const finished = steps.every(step => step.passedAt !== undefined);
                return { ...lesson, steps, finished, earlier: earlierResults(here), progress: here };
            }),
        })),
        ...(index.drills && { drills: index.drills }),
        kept: false,
    };
}
