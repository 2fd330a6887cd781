/** A class's dates, overrides and connection in words, the same for students and instructor. */
import type { Override } from "../../../classroom/api/model";
import { plural } from "../common/format";
import type { SyncStatus } from "./classroom";

const dates = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "short" });

export const dateWords = (at: number): string => dates.format(at);

export const dueWords = (due: number | null, now: number): string =>
    due === null ? "no due date" : `${due < now ? "was due" : "due"} ${dateWords(due)}`;

/** "passed, with 1.5 points" */
export const overrideWords = ({ passed, points }: Pick<Override, "passed" | "points">): string =>
    `${passed ? "passed" : "not passed"}${points === null ? "" : `, with ${plural(points, "point")}`}`;

export function statusWords(status: SyncStatus): { short: string; long: string } {
    switch (status.kind) {
        case "saved":
            return { short: "Saved to class", long: "Your work is saved on the class server." };
        case "sending":
            return { short: "Saving to class", long: "Your latest changes are being sent to the class server." };
        case "away": {
            const rest = status.unsent
                ? "Keep working: your changes are stored in this browser, and are sent as soon as possible."
                : "Keep working: everything so far has been saved.";
            const short =
                status.error.code === "class.unreachable" ? "Class server offline" : "Waiting to save to class";
            return { short, long: `${status.error.message} ${rest}` };
        }
        case "refused":
            return { short: "Not all saved to class", long: `${status.error.message} ${status.error.advice}` };
        case "ended":
            return {
                short: "Not connected to class",
                long:
                    status.error.code === "class.other-class"
                        ? "Another class now runs at this address. Your work stays in this browser. Sign out to join that class."
                        : "Your instructor has reset your personal code or removed you from the class. Your work stays in this browser, and is sent when you enter your new code or open the class from your LMS again.",
            };
    }
}
