import { isPlayground } from "../../../../course/format/lesson-address";
import { english } from "../../../../shared/i18n/translate";
import type { Board } from "../../../../classroom/api/feed";
import type { Lateness, StepResult } from "../../../../classroom/api/model";

/** "<1 min", "12 min", "2 h". Seconds would keep the whole grid moving. */
export function minutes(milliseconds: number): string {
    const whole = Math.floor(milliseconds / 60_000);
    return whole < 1 ? "<1 min" : whole < 120 ? `${whole} min` : `${Math.floor(whole / 60)} h`;
}

export const latenessWords: Record<Lateness, string> = {
    "on-time": "",
    "reported-on-time": "received late, on time by the student's clock",
    late: "late",
};

/** "Build an image: Write the app" */
export function placeWords({ lessons, drills }: Board, lessonId: string | null, stepId: string | null): string {
    if (lessonId === null) return "In no lesson";
    const drill = drills?.find(({ id }) => id === lessonId);
    if (drill) return `Drill: ${drill.title}`;
    const lesson = lessons.find(({ id }) => id === lessonId);
    if (!lesson) return isPlayground(lessonId) ? "Playground" : "A lesson outside this class";
    const step = lesson.steps.find(({ id }) => id === stepId);
    return step ? `${lesson.title}: ${step.title}` : lesson.title;
}

export const verdictWords = { verified: "verified", failed: "failed verification", "not-verified": "not verified" };

export const unverifiedWords: Record<NonNullable<StepResult["unverified"]>, string> = {
    held: "not verified, so the mark is held",
    accepted: "not verified, accepted as reported",
    counted: "not verified",
};

export const copyWords: Record<NonNullable<StepResult["copy"]>, { short: string; long: string }> = {
    held: { short: "held", long: "held as a possible copy" },
    accepted: { short: "accepted", long: "accepted as own work" },
    refused: { short: "refused", long: "refused as a copy" },
    "other-variant": { short: "other variant", long: "done in another variant of the exam" },
};

export const daysLateWords = (count: number): string =>
    english("{count} {count, plural, one {day} other {days}} late", { count });
