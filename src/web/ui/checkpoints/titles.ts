import { msg, type Message } from "../../../shared/i18n/message";
import { locale, t, translate } from "../../../shared/i18n/translate";
import type { CourseIndex } from "../../../course/format/packaging/packed-course";
import type { Lesson } from "../../../course/format/lesson";
import { isPlayground } from "../../../course/format/lesson-address";
import { playgroundOf, shownPlayground } from "../../../course/format/playground/playground";
import { BEFORE_GOING_BACK, NOT_RESTORED, PARTLY_RESTORED, type KeptMachine } from "./checkpoints";

type IndexedLesson = CourseIndex["parts"][number]["lessons"][number];

const GIVEN_NAMES = new Map<string, Message>([
    [BEFORE_GOING_BACK, msg("Before going back")],
    [NOT_RESTORED, msg("Could not be restored")],
    [PARTLY_RESTORED, msg("Not fully restored")],
]);

/** What a kept machine is called: as the student named it, else after its step. */
export function titleOf({ name, reason, lesson, step }: KeptMachine, here: Lesson, course?: CourseIndex): string {
    if (name) return translate(GIVEN_NAMES.get(name) ?? name);
    if (isPlayground(lesson)) return t("Latest", undefined, "checkpoint");
    const steps = (lesson === here.id ? here : inCourse(lesson, course))?.steps ?? [];
    const number = steps.findIndex(({ id }) => id === step);
    // of another course, or no longer in the lesson
    if (number < 0) return reason === "step" ? t("Start of a step") : t("Latest", undefined, "checkpoint");
    const { title } = steps[number]!;
    return reason === "step"
        ? t("Start of step {number}: {title}", { number: number + 1, title })
        : t("Latest, in step {number}: {title}", { number: number + 1, title });
}

/** undefined: the lesson that is open. */
export function lessonOf(
    { lesson }: Pick<KeptMachine, "lesson">,
    here: Lesson,
    course?: CourseIndex,
): string | undefined {
    if (lesson === here.id) return undefined;
    const playground = playgroundOf(lesson);
    if (playground) return shownPlayground(playground).title;
    return inCourse(lesson, course)?.title ?? lesson;
}

const inCourse = (lesson: string, course: CourseIndex | undefined): IndexedLesson | undefined =>
    course && [...course.parts.flatMap(part => part.lessons), ...(course.drills ?? [])].find(({ id }) => id === lesson);

/** Only the time, if it was today. */
export const moment = (at: number, now = Date.now()): string =>
    new Intl.DateTimeFormat(locale(), {
        ...(new Date(at).toDateString() !== new Date(now).toDateString() && { dateStyle: "medium" }),
        timeStyle: "short",
    }).format(at);
