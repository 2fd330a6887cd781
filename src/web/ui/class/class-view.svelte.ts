import { getContext } from "svelte";
import type { About, Assignment, StudentView } from "../../../classroom/api/model";
import { Watched } from "../common/watched.svelte";
import type { CourseList, CourseListState, LessonOnShow } from "../course-pages/course-list";
import { lessonsOf } from "../course-pages/way";
import type { CheckReport, Classroom, ClassState, Membership } from "./classroom";
import { ExamClock } from "./exams/exam-clock.svelte";

export type ClassDialog =
    { kind: "class" } | { kind: "hand" } | { kind: "report"; check: Omit<CheckReport, "message"> };

export interface AssignedLesson extends Assignment {
    title: string;
    /** undefined until the courses have been loaded. */
    steps: { passed: number; all: number } | undefined;
}

export const CLASS_VIEW = Symbol("class view");

export const getClassView = (): ClassView => getContext<ClassView>(CLASS_VIEW);

/** The state of everything that the student's page shows of a class. */
export class ClassView {
    dialog = $state.raw<ClassDialog>();
    readonly exams = new ExamClock();
    readonly #state: Watched<ClassState>;
    readonly #courses: Watched<CourseListState>;

    constructor(
        readonly classroom: Classroom,
        readonly list: CourseList,
        /** From the link that opened the page. */
        readonly joinCode: string | undefined,
    ) {
        this.#state = new Watched(classroom);
        this.#courses = new Watched(list);
        // who follows the link at a computer where somebody is signed in must see whose name that is
        if (joinCode !== undefined || classroom.state.member?.codeSaved === false) this.open();
    }

    get about(): About | undefined {
        return this.#state.state.about;
    }

    get member(): Membership | undefined {
        return this.#state.state.member;
    }

    get overrides(): StudentView["overrides"] {
        return this.member?.view?.overrides ?? [];
    }

    /** Earliest due date first. */
    get assigned(): AssignedLesson[] {
        return (this.member?.view?.assignments ?? [])
            .map(assignment => {
                const lesson = this.lesson(assignment.lesson);
                const passed = lesson?.steps.filter(
                    ({ id, passedAt }) => this.override(lesson.id, id)?.passed ?? passedAt !== undefined,
                );
                const steps = lesson && passed && { passed: passed.length, all: lesson.steps.length };
                return { ...assignment, title: lesson?.title ?? assignment.lesson, steps };
            })
            .sort((one, other) => (one.due ?? Number.MAX_VALUE) - (other.due ?? Number.MAX_VALUE));
    }

    get hasAssignments(): boolean {
        return this.assigned.length > 0 || this.exams.all.length > 0;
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
