import { sentences, type Translatable } from "./i18n/message";
import { inEnglish, translate } from "./i18n/translate";

/**
 * The one error class that crosses layers. The student reads `texts`, in their language; staff read `message` and
 * `advice`, which are the same in English; the developer follows `code` and `cause`.
 *
 * `code` is stable, lower case, `area.problem` ("vm.worker-died", "image.chunk-damaged"): tests and the interface match on it.
 */
export class DrydockError extends Error {
    override readonly name = "DrydockError";
    readonly advice: string;
    readonly #texts: ErrorTexts;

    constructor(
        readonly code: string,
        /** What happened, in a sentence that a student understands. */
        message: Translatable,
        /** What to do about it, in a sentence. */
        advice: Translatable,
        options?: { cause?: unknown },
    ) {
        super(inEnglish(message), options);
        this.advice = inEnglish(advice);
        this.#texts = { message, advice };
    }

    get texts(): ErrorTexts {
        return this.#texts;
    }
}

export interface ErrorTexts {
    message: Translatable;
    advice: Translatable;
}

/** `thrown` itself if it is already a DrydockError; otherwise a new error that keeps it as its cause. */
export function asDrydockError(
    thrown: unknown,
    code: string,
    message: Translatable,
    advice: Translatable,
): DrydockError {
    return thrown instanceof DrydockError ? thrown : new DrydockError(code, message, advice, { cause: thrown });
}

/** True for the rejection of a request that its caller cancelled. */
export function isAbort(thrown: unknown): boolean {
    return thrown instanceof Error && thrown.name === "AbortError";
}

/** What went wrong, in English, for a value caught from anywhere. */
export function messageOf(thrown: unknown): string {
    return thrown instanceof Error ? thrown.message : String(thrown);
}

/** As `messageOf`, for a student. */
export const textOf = (thrown: unknown): Translatable =>
    thrown instanceof DrydockError ? thrown.texts.message : messageOf(thrown);

/** What went wrong and what to do about it. */
export const textWithAdviceOf = (thrown: unknown): Translatable =>
    thrown instanceof DrydockError ? sentences(thrown.texts.message, thrown.texts.advice) : messageOf(thrown);

/** In the reader's language. `advice` is "" for an error that is not ours. */
export const translateError = (thrown: unknown): { message: string; advice: string } => ({
    message: translate(textOf(thrown)),
    advice: thrown instanceof DrydockError ? translate(thrown.texts.advice) : "",
});
