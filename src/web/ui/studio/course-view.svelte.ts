import type { BundledImage } from "../../../authoring/lint/lint";
import type { Draft } from "../../../authoring/studio/drafts/draft";
import { findLesson, referenceTo, type LessonReference } from "../../../authoring/studio/lessons/lesson-reference";
import { aboutCourse, lessonsIn } from "../../../authoring/studio/lessons/outline";
import { lessonProblems, readLesson } from "../../../authoring/studio/lessons/read-lesson";
import type { SiteSource } from "../../../authoring/studio/remix/site-source";
import type { Lesson, Problem } from "../../../course/format/lesson";
import { DrydockError } from "../../../shared/errors";
import type { DraftFiles } from "../../../shared/storage/saved-drafts";
import { Remix } from "./remix/remix.svelte";

/** A draft as it is saved, and the lesson that its author is working on. */
export class CourseView {
    #files = $state.raw<DraftFiles>(new Map());
    folder = $state("");
    readonly about = $derived(aboutCourse(this.#files));
    readonly remix: Remix;
    /** The author's own. */
    readonly lessons = $derived(lessonsIn(this.#files));
    readonly borrowed = $derived.by(() => lessonsIn(this.remix.readable).filter(({ path }) => !this.#files.has(path)));
    readonly all = $derived([...this.lessons, ...this.borrowed]);
    readonly heading = $derived(this.all.find(({ folder }) => folder === this.folder));
    readonly isBorrowed = $derived(this.borrowed.some(({ folder }) => folder === this.folder));
    readonly lesson = $derived.by(() => this.heading && readLesson(this.remix.readable, this.folder));
    readonly problems = $derived.by(() => {
        const found = this.heading ? this.certain(lessonProblems(this.remix.readable, this.folder, this.images)) : [];
        return [...(this.isBorrowed ? this.remix.located(found) : found), ...this.remix.problems];
    });

    /** `images`: none if the site does not tell. */
    constructor(
        readonly draft: Draft,
        readonly images: readonly BundledImage[],
        site: SiteSource,
    ) {
        this.#files = draft.files.state;
        this.remix = new Remix(() => this.#files, site);
        if (this.remix.isRemix) void this.remix.load();
        draft.files.subscribe(files => {
            const { reference } = this;
            this.#files = files;
            if (reference) this.follow(reference);
            if (this.remix.isRemix) void this.remix.load();
        });
    }

    /** Of the lesson that is being worked on. */
    get reference(): LessonReference | undefined {
        return this.heading && referenceTo(this.heading, this.all);
    }

    /** Turns to that lesson, wherever its folder is now. Returns false, and changes nothing, if it is gone. */
    follow(reference: LessonReference): boolean {
        const found = findLesson(reference, this.all);
        if (found) this.folder = found.folder;
        return found !== undefined;
    }

    get files(): DraftFiles {
        return this.#files;
    }

    /** Without those that the linter cannot judge here. */
    certain(problems: readonly Problem[]): Problem[] {
        return problems.filter(({ code }) => this.images.length > 0 || code !== "lesson.image-not-bundled");
    }

    /** Throws "studio.unreadable". */
    requireLesson(): Lesson {
        if (this.lesson) return this.lesson;
        if (!this.heading && this.remix.isRemix)
            throw new DrydockError("studio.unreadable", "This course has no lesson yet.", "Add one under Remix.");
        throw new DrydockError("studio.unreadable", "The lesson cannot be read.", "Correct its problems under Edit.");
    }
}
