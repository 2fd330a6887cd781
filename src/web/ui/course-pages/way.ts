/** The way through a course: where the student goes on, and what comes before a lesson. */
import type { CourseOnShow, LessonOnShow, StepOnShow } from "./course-list";

export const lessonsOf = (course: CourseOnShow): LessonOnShow[] => course.parts.flatMap(part => part.lessons);

export const minutesOf = (lessons: readonly LessonOnShow[]): number =>
    lessons.reduce((sum, lesson) => sum + lesson.minutes, 0);

export const finishedIn = (lessons: readonly LessonOnShow[]): number =>
    lessons.filter(lesson => lesson.finished).length;

export const passedIn = ({ steps }: LessonOnShow): number => steps.filter(step => step.passedAt !== undefined).length;

/** The first step that has not been passed; undefined in a finished lesson. */
export const stepToGoOn = ({ steps }: LessonOnShow): StepOnShow | undefined =>
    steps.find(step => step.passedAt === undefined);

/**
 * The lesson to go on with: `last`, the one that was open last, until it is finished; then the next one that the student is
 * ready for. In a finished course, its first lesson; undefined in an empty one.
 */
export function lessonToGoOn(course: CourseOnShow, last?: string): LessonOnShow | undefined {
    const lessons = lessonsOf(course);
    const at = lessons.findIndex(lesson => lesson.id === last);
    const inTurn = [...lessons.slice(Math.max(0, at)), ...lessons.slice(0, Math.max(0, at))];
    const open = inTurn.filter(lesson => !lesson.finished);
    // a remix may put a lesson before its prerequisite
    const ready = (lesson: LessonOnShow) =>
        pathTo(course, lesson).every(before => before.finished || lessons.indexOf(before) > lessons.indexOf(lesson));
    return open.find(lesson => lesson.id === last) ?? open.find(ready) ?? open[0] ?? lessons[0];
}

/** Every lesson that comes before this one, also through others, in the course's order. */
export function pathTo(course: CourseOnShow, lesson: LessonOnShow): LessonOnShow[] {
    const lessons = lessonsOf(course);
    const found = new Set<string>([lesson.id]);
    const visit = ({ needs }: LessonOnShow): void => {
        for (const need of needs) {
            const before = lessons.find(one => one.id === need);
            if (!before || found.has(need)) continue;
            found.add(need);
            visit(before);
        }
    };
    visit(lesson);
    return lessons.filter(one => one !== lesson && found.has(one.id));
}
