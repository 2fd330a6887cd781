import { msg, type Message } from "../../../shared/i18n/message";
import { locale, t } from "../../../shared/i18n/translate";
import type { Outcome, PracticeEntry } from "../../../course/practice/history";

export const OUTCOME_WORDS: Record<Outcome, Message> = {
    passed: msg("Solved without help"),
    helped: msg("Solved with hints"),
    failed: msg("Not solved on your own"),
};

/** "Solved with hints · 4 Jan 2027 · 2 attempts". `attempts`: oldest first; "" if there are none. */
export function attemptWords(attempts: readonly PracticeEntry[]): string {
    const last = attempts.at(-1);
    return last
        ? t("{outcome} · {date} · {count, plural, one {# attempt} other {# attempts}}", {
              outcome: OUTCOME_WORDS[last.outcome],
              date: new Date(last.at).toLocaleDateString(locale(), { dateStyle: "medium" }),
              count: attempts.length,
          })
        : "";
}
