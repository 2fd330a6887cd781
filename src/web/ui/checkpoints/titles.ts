import type { CourseIndex } from "../../../course/format/packaging/packed-course";
import type { Lesson } from "../../../course/format/lesson";
import { isPlayground } from "../../../course/format/lesson-address";
import { playgroundOf } from "../../../course/format/playground/playground";
import type { KeptMachine } from "./checkpoints";

type IndexedLesson = CourseIndex["parts"][number]["lessons"][number];

/** What a kept machine is called: as the student named it, else after its step. */
export function titleOf({ name, reason, lesson, step }: KeptMachine, here: Lesson, course?: CourseIndex): string {
    if (name) return name;
    if (isPlayground(lesson)) return "Latest";
    const steps = (lesson === here.id ? here : inCourse(lesson, course))?.steps ?? [];
    const number = steps.findIndex(({ id }) => id === step);
    // of another course, or no longer in the lesson
    if (number < 0) return reason === "step" ? "Start of a step" : "Latest";
    const place = `step ${number + 1}: ${steps[number]!.title}`;
    return reason === "step" ? `Start of ${place}` : `Latest, in ${place}`;
}

/** undefined: the lesson that is open. */
export function lessonOf(
    { lesson }: Pick<KeptMachine, "lesson">,
    here: Lesson,
    course?: CourseIndex,
): string | undefined {
    if (lesson === here.id) return undefined;
    const playground = playgroundOf(lesson);
    if (playground) return playground.title;
    return inCourse(lesson, course)?.title ?? lesson;
}

const inCourse = (lesson: string, course: CourseIndex | undefined): IndexedLesson | undefined =>
    course && [...course.parts.flatMap(part => part.lessons), ...(course.drills ?? [])].find(({ id }) => id === lesson);

const time = new Intl.DateTimeFormat(undefined, { timeStyle: "short" });
const dayAndTime = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "short" });

/** Only the time, if it was today. */
export const moment = (at: number, now = Date.now()): string =>
    (new Date(at).toDateString() === new Date(now).toDateString() ? time : dayAndTime).format(at);
