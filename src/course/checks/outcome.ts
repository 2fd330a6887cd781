/** How a kind reports pass and fail: short to write, and only with failure codes that the kind documents. */
import type { Translatable } from "../../shared/i18n/message";
import { inEnglish } from "../../shared/i18n/translate";
import { shellWord } from "../../shared/text/shell-word";
import type { CheckResult, ExpectationResult, Place, ResultTexts } from "./check";

export type Fail = Extract<CheckResult, { status: "fail" }>;

/** The fields of a result that has only a message. */
export const saying = (message: Translatable): { message: string; texts: ResultTexts } => ({
    message: inEnglish(message),
    texts: { message },
});

export const pass = (message: Translatable): CheckResult => ({ status: "pass", ...saying(message) });

/** A result's words, to show to a student or to build on. */
export function textsOf(result: Fail): Required<ResultTexts>;
export function textsOf(result: CheckResult): ResultTexts;
export function textsOf(result: CheckResult): ResultTexts {
    const compared = result.status === "fail" && { expected: result.expected, found: result.found };
    return { message: result.message, ...compared, ...result.texts };
}

export const descriptionOf = ({
    description,
    describes,
}: Pick<ExpectationResult, "description" | "describes">): Translatable => description ?? describes;

/** The same result with another message. Setting `message` alone would change only the English. */
export const reworded = <Result extends CheckResult>(result: Result, message: Translatable): Result => ({
    ...result,
    message: inEnglish(message),
    texts: { ...result.texts, message },
});

export interface Failure {
    message: Translatable;
    expected: Translatable;
    found: Translatable;
    excerpt?: string | undefined;
    at?: Place;
}

/** Makes a function that accepts only the failure codes in a kind's table. */
export function failer<Table extends Record<string, string>>(
    _table: Table,
): (code: keyof Table & string, failure: Failure) => Fail {
    return (code, { message, expected, found, excerpt, at }) => ({
        status: "fail",
        code,
        message: inEnglish(message),
        expected: inEnglish(expected),
        found: inEnglish(found),
        texts: { message, expected, found },
        ...(at && { at }),
        ...(excerpt ? { excerpt } : {}),
    });
}

/** Maximum lines and characters of an excerpt: what fits under a sentence without scrolling. */
const excerptLines = 12;
const excerptCharacters = 2_000;

/** The end of a log. */
export function lastLines(text: string, count = excerptLines): string {
    return text.trimEnd().split("\n").slice(-count).join("\n").slice(-excerptCharacters);
}

/** The beginning of a page or file. */
export function firstLines(text: string, count = excerptLines): string {
    const lines = text.trim().split("\n");
    const cut = lines.slice(0, count).join("\n").slice(0, excerptCharacters);
    return cut.length < text.trim().length ? `${cut}\n…` : cut;
}

/** As one would type it in a shell. */
export const shellWords = (words: readonly string[]): string => words.map(shellWord).join(" ");

/** The line with its neighbours, numbered. */
export function around(content: string, line: number): string {
    const lines = content.split("\n");
    const first = Math.max(0, line - 2);
    return lines
        .slice(first, line + 1)
        .map((words, index) => `${first + index + 1 === line ? ">" : " "} ${first + index + 1}  ${words}`)
        .join("\n");
}
