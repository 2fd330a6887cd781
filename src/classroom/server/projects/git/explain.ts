/** What git prints when a request fails. */
import { DrydockError, messageOf } from "../../../../shared/errors";
import { REFUSALS, type RefusalCode } from "../../../api/refusals";

/** These refusals are shared with the page's routes, whose wording is for a browser that retries by itself. */
const FOR_GIT: Partial<Record<RefusalCode, string>> = {
    "class.too-fast": "You have too many git commands running, or ran them too quickly. Wait a moment, and try again.",
    "class.busy": "The class server is too busy, or is stopping. Try again in a minute.",
    "class.disk-full": "The class server's disk is full. Tell your instructor, and try again when it has space.",
    "class.failed": "The class server failed. Tell your instructor: its terminal says why.",
};

/** `report` gets the reason for an unexpected failure. */
export function explain(thrown: unknown, report: (why: string) => void): { text: string; status: number } {
    if (thrown instanceof DrydockError && Object.hasOwn(REFUSALS, thrown.code)) {
        const code = thrown.code as RefusalCode;
        return { text: FOR_GIT[code] ?? `${thrown.message} ${thrown.advice}`, status: REFUSALS[code] };
    }
    report(messageOf(thrown));
    return { text: FOR_GIT["class.failed"]!, status: REFUSALS["class.failed"] };
}
