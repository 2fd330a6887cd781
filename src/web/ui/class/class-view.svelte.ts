import { getContext } from "svelte";
import type { Presenter, PresenterState } from "../../../classroom/api/live/presenter";
import type { SharingState } from "../../../classroom/api/live/sharing";
import type { Presentation } from "../../../classroom/api/live/student-link";
import type { About, Assignment, StudentView } from "../../../classroom/api/model";
import type { OwnWork } from "../../../classroom/api/projects";
import { profileStorage } from "../../../shared/browser/profile";
import { KeptValues } from "../../../shared/storage/saved-values";
import { Watched } from "../common/watched.svelte";
import type { CourseList, CourseListState, LessonOnShow } from "../course-pages/course-list";
import { lessonsOf } from "../course-pages/way";
import type { CheckReport, Classroom, ClassState, Membership } from "./classroom";
import { ExamClock } from "./exams/exam-clock.svelte";
import { FeedbackNews } from "./feedback-news.svelte";
import type { WorkbenchDesk } from "./live/workbench-desk";
import { standingIn, type Standing } from "./standing";

export type ClassDialog =
    | { kind: "class" }
    | { kind: "hand" }
    | { kind: "messages" }
    | { kind: "report"; check: Omit<CheckReport, "message"> };

export interface AssignedLesson extends Pick<Assignment, "lesson" | "due"> {
    title: string;
    /** It takes the place of the steps. */
    standing: Standing | undefined;
    /** undefined until the courses have been loaded. */
    steps: { passed: number; all: number } | undefined;
}

export const CLASS_VIEW = Symbol("class view");

export const getClassView = (): ClassView => getContext<ClassView>(CLASS_VIEW);

/** The state of everything that the student's page shows of a class. */
export class ClassView {
    dialog = $state.raw<ClassDialog>();
    /** undefined until a lesson is open. */
    desk = $state.raw<WorkbenchDesk>();
    hidesPresentation = $state(false);
    /** The unsent message to the staff. It outlasts its dialog. */
    draft = $state("");
    readonly exams = new ExamClock();
    readonly news = new FeedbackNews(new KeptValues(profileStorage));
    /** By lesson. `request` counts the requests, since responses may overtake each other. */
    #ownWork = $state.raw<Readonly<Record<string, { work: OwnWork; request: number }>>>({});
    #requests = 0;
    readonly #state: Watched<ClassState>;
    readonly #courses: Watched<CourseListState>;
    readonly #presenting: Watched<PresenterState> | undefined;
    readonly #link = $derived(this.member?.link);
    readonly #sharing = $derived(this.#link && new Watched(this.#link.sharing));
    readonly #presentation = $derived(this.#link && new Watched(this.#link.presentation));

    constructor(
        readonly classroom: Classroom,
        readonly list: CourseList,
        /** From the link that opened the page. */
        readonly joinCode: string | undefined,
        /** Only in a tab that an instructor has opened from the board. */
        readonly presenter?: Presenter,
    ) {
        this.#state = new Watched(classroom);
        this.#courses = new Watched(list);
        this.#presenting = presenter && new Watched(presenter);
        // who follows the link at a computer where somebody is signed in must see whose name that is
        if (joinCode !== undefined || classroom.state.member?.codeSaved === false) this.open();
    }

    get about(): About | undefined {
        return this.#state.state.about;
    }

    get member(): Membership | undefined {
        return this.#state.state.member;
    }

    /** undefined: nobody is watching or asks to. */
    get sharing(): SharingState | undefined {
        return this.#sharing?.state;
    }

    get presenting(): PresenterState | undefined {
        return this.#presenting?.state;
    }

    /** An instructor who is also signed in as a student is not shown their own terminal twice. The server takes seconds to withdraw a silent one when an exam begins. */
    get presentation(): Presentation | undefined {
        return this.presenting?.kind === "on" || this.exams.running ? undefined : this.#presentation?.state;
    }

    get overrides(): StudentView["overrides"] {
        return this.member?.view?.overrides ?? [];
    }

    /** With other lessons that the student has submitted or has feedback on. Earliest due date first. */
    get assigned(): AssignedLesson[] {
        const { assignments = [], projects = [], feedback = [] } = this.member?.view ?? {};
        const listed = [...assignments, ...projects.filter(({ submission }) => submission)].map(({ lesson }) => lesson);
        return [...new Set([...listed, ...feedback])]
            .map(id => {
                const lesson = this.lesson(id);
                const passed = lesson?.steps.filter(
                    step => this.override(id, step.id)?.passed ?? step.passedAt !== undefined,
                );
                const steps = lesson && passed && { passed: passed.length, all: lesson.steps.length };
                return {
                    lesson: id,
                    due: this.due(id),
                    title: lesson?.title ?? id,
                    steps,
                    standing: this.standing(id),
                };
            })
            .sort((one, other) => (one.due ?? Number.MAX_VALUE) - (other.due ?? Number.MAX_VALUE));
    }

    get hasAssignments(): boolean {
        return this.assigned.length > 0 || this.exams.all.length > 0;
    }

    /** The lessons whose feedback the student has not opened yet. */
    get newFeedback(): string[] {
        return (this.member?.view?.feedback ?? []).filter(lesson => this.news.isNew(lesson));
    }

    /** In a project, the team's. */
    due(lesson: string): number | null {
        const { projects = [], assignments = [] } = this.member?.view ?? {};
        return [...projects, ...assignments].find(one => one.lesson === lesson)?.due ?? null;
    }

    standing(lesson: string): Standing | undefined {
        return standingIn(this.member?.view ?? {}, lesson);
    }

    /** As last loaded. */
    ownWork(lesson: string): OwnWork | undefined {
        return this.#ownWork[lesson]?.work;
    }

    /** Only for the lesson's own page: fetching feedback counts as having seen the hidden results. */
    async loadOwnWork(lesson: string): Promise<OwnWork> {
        const request = ++this.#requests;
        const work = await this.classroom.ownWork(lesson);
        const known = this.#ownWork[lesson];
        if (known && known.request > request) return work;
        const isSame = known !== undefined && JSON.stringify(known.work) === JSON.stringify(work);
        this.#ownWork = { ...this.#ownWork, [lesson]: { work: isSame ? known.work : work, request } };
        return work;
    }

    lesson(id: string): LessonOnShow | undefined {
        return this.#courses.state.courses.flatMap(lessonsOf).find(lesson => lesson.id === id);
    }

    override(lesson: string, step: string): StudentView["overrides"][number] | undefined {
        return this.overrides.find(one => one.lesson === lesson && one.step === step);
    }

    open(): void {
        this.dialog = { kind: "class" };
    }

    close(): void {
        this.dialog = undefined;
    }
}
