/** Where a student stands in a lesson, for the lists outside it. */
import type { StudentView } from "../../../classroom/api/model";
import { t } from "../../../shared/i18n/translate";

export interface Standing {
    words: string;
    /** Nothing is left to do by the due date. */
    isDone: boolean;
}

/** undefined: it is no project of the student's, and has no feedback, so its steps tell. */
export function standingIn(
    { projects, feedback }: Pick<StudentView, "projects" | "feedback">,
    lesson: string,
): Standing | undefined {
    if (feedback?.includes(lesson)) return { words: t("feedback is ready"), isDone: true };
    const project = projects?.find(one => one.lesson === lesson);
    if (!project) return undefined;
    const { submission, waitsFor } = project;
    if (waitsFor)
        return {
            words: waitsFor === "teams" ? t("waiting for the teams") : t("waiting for confirmation"),
            isDone: false,
        };
    if (!submission) return { words: t("not submitted"), isDone: false };
    const words =
        submission.daysLate > 0
            ? t("submitted {days, plural, one {# day} other {# days}} late", { days: submission.daysLate })
            : t("submitted", undefined, "a project");
    return { words, isDone: true };
}
