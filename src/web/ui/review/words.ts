import { t, translate } from "../../../shared/i18n/translate";
import { msg, sentences } from "../../../shared/i18n/message";
import type { ReviewPlan } from "../../../course/practice/review-plan";

const DAY = 86_400_000;

const QUESTIONS_PER_MINUTE = 2;

/** What there is to do, or when there will be something. `now`: milliseconds since 1970. */
export function planSummary({ questions, drills, next }: ReviewPlan<unknown>, now: number = Date.now()): string {
    if (questions.length > 0) {
        const minutes = Math.ceil(questions.length / QUESTIONS_PER_MINUTE);
        const missed = questions.filter(one => one.missed).length;
        const summary = msg(
            "{count, plural, one {# question} other {# questions}} from your finished lessons, about {minutes, plural, one {# minute} other {# minutes}}.",
            { count: questions.length, minutes },
        );
        return translate(
            sentences(
                summary,
                missed > 0 && msg("It starts with {count, number} that you got wrong.", { count: missed }),
            ),
        );
    }
    if (drills.length > 0) return t("No questions are due.");
    if (next === undefined)
        return t("Nothing to review yet. Questions from the lessons that you finish come back here.");
    // rounded, since a change to or from summer time makes a day an hour shorter or longer
    const days = Math.round((next - new Date(now).setHours(0, 0, 0, 0)) / DAY);
    return t("You are up to date. The next review is {days, plural, =1 {tomorrow} other {in # days}}.", {
        days: Math.max(1, days),
    });
}
