import { DrydockError } from "../../shared/errors";
import { msg, type Message, type Translatable } from "../../shared/i18n/message";
import type { RefusalCode } from "../api/refusals";

/** An error that is sent to the client as it is. Write with `msg` what a student can get. */
export const refusal = (
    code: RefusalCode,
    message: Translatable,
    advice: Translatable,
    cause?: unknown,
): DrydockError => new DrydockError(code, message, advice, { cause });

const MISSED_BY_STUDENTS: Partial<Record<string, Message>> = {
    exam: msg("This class has no such exam."),
    project: msg("This class has no such project."),
};

export const notFound = (what: string): DrydockError =>
    refusal("class.not-found", MISSED_BY_STUDENTS[what] ?? `This class has no such ${what}.`, msg("Reload the page."));
