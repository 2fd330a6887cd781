/** A class's dates, overrides and connection in words, the same for students and instructor. */
import { textOf, textWithAdviceOf } from "../../../shared/errors";
import { msg, sentences } from "../../../shared/i18n/message";
import { english, locale, t, translate } from "../../../shared/i18n/translate";
import type { Override } from "../../../classroom/api/model";
import type { SyncStatus } from "./classroom";

/** Plain "en" would give everyone American dates, so there, as on the board, the browser's own format applies. */
export const formatDate = (at: number, options: Intl.DateTimeFormatOptions): string =>
    new Intl.DateTimeFormat(locale() === "en" ? undefined : locale(), options).format(at);

export const dateWords = (at: number): string => formatDate(at, { dateStyle: "medium", timeStyle: "short" });

export function dueWords(due: number | null, now: number): string {
    if (due === null) return t("no due date");
    const date = dateWords(due);
    return due < now ? t("was due {date}", { date }) : t("due {date}", { date });
}

/** For the board: "passed, with 1.5 points" */
export const overrideWords = ({ passed, points }: Pick<Override, "passed" | "points">): string =>
    `${passed ? "passed" : "not passed"}${points === null ? "" : english(", with {points, plural, one {# point} other {# points}}", { points })}`;

export function statusWords(status: SyncStatus): { short: string; long: string } {
    switch (status.kind) {
        case "saved":
            return { short: t("Saved to class"), long: t("Your work is saved on the class server.") };
        case "sending":
            return { short: t("Saving to class"), long: t("Your latest changes are being sent to the class server.") };
        case "away": {
            const rest = status.unsent
                ? msg("Keep working: your changes are stored in this browser, and are sent as soon as possible.")
                : msg("Keep working: everything so far has been saved.");
            const short =
                status.error.code === "class.unreachable" ? t("Class server offline") : t("Waiting to save to class");
            return { short, long: translate(sentences(textOf(status.error), rest)) };
        }
        case "refused":
            return { short: t("Not all saved to class"), long: translate(textWithAdviceOf(status.error)) };
        case "ended":
            return {
                short: t("Not connected to class"),
                long:
                    status.error.code === "class.other-class"
                        ? t(
                              "Another class now runs at this address. Your work stays in this browser. Sign out to join that class.",
                          )
                        : t(
                              "Your instructor has reset your personal code or removed you from the class. Your work stays in this browser, and is sent when you enter your new code or open the class from your LMS again.",
                          ),
            };
    }
}
