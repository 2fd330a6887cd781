import { DrydockError, isAbort, messageOf, translateError } from "../../../shared/errors";
import { t } from "../../../shared/i18n/translate";
import type { Notices } from "./notices.svelte";

/** Shows an error as a sentence and advice. Shows nothing when the student cancelled the action. */
export function explain(notices: Pick<Notices, "problem">, thrown: unknown): void {
    if (isAbort(thrown)) return;
    const { message, advice } = translateError(thrown);
    if (thrown instanceof DrydockError) notices.problem(message, advice);
    else notices.problem(message, t("Try again. If that fails too, reload the page; your files are kept."));
}

/** An error and its causes, outermost first, for readers who want the details. */
export function chain(error: unknown): string[] {
    const lines: string[] = [];
    for (
        let at: unknown = error;
        at !== undefined && lines.length < 10;
        at = at instanceof Error ? at.cause : undefined
    )
        lines.push(at instanceof DrydockError ? `${at.message} [${at.code}]` : messageOf(at));
    return lines;
}
