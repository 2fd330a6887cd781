import { english } from "../../shared/i18n/translate";
import type { Tried } from "../../course/runner/author";

/** How many lines of an answer are shown. */
const SHOWN = 10;

/** For the author to read: what the checks saw, and then, where a terminal ends, their results. `all`: nothing is left out. */
export function triedText(tried: readonly Tried[], all = false): string {
    const seen = tried.flatMap(({ result, seen: questions }) =>
        questions.length === 0
            ? []
            : [
                  `What the check "${result.describes}" saw:`,
                  ...questions.flatMap(({ asked, answer }) => [
                      `    ${asked}`,
                      indent(all ? answer : shortened(answer)),
                  ]),
                  "",
              ],
    );
    const results = tried.flatMap(({ result: { kind, describes, result, milliseconds } }) => [
        `${result.status.toUpperCase()}  ${kind}: ${describes} (${milliseconds ?? 0} ms)`,
        `      ${result.message}`,
        ...("code" in result ? [`      code: ${result.code}`] : []),
        ...(result.status === "fail" ? [`      expected: ${result.expected}`, `      found: ${result.found}`] : []),
        ...(result.status === "fail" && result.excerpt ? [indent(result.excerpt)] : []),
    ]);
    const passed = tried.filter(({ result }) => result.result.status === "pass").length;
    return [
        ...seen,
        ...results,
        "",
        `${passed} of ${english("{count} {count, plural, one {check} other {checks}}", { count: tried.length })} passed.`,
    ].join("\n");
}

/** A log by its last lines, and what an engine describes by its first. */
function shortened(answer: string): string {
    const isData = /^[[{]/.test(answer);
    const lines = (isData ? answer : answer.replaceAll("\\n", "\n")).trimEnd().split("\n");
    const more = lines.length - SHOWN;
    if (more <= 0) return lines.join("\n");
    return isData
        ? [
              ...lines.slice(0, SHOWN),
              `… ${english("{count} {count, plural, one {more line} other {more lines}}", { count: more })}: --all shows them`,
          ].join("\n")
        : [
              `… ${english("{count} {count, plural, one {line} other {lines}}", { count: more })} before: --all shows them`,
              ...lines.slice(-SHOWN),
          ].join("\n");
}

const indent = (text: string): string =>
    text
        .trimEnd()
        .split("\n")
        .map(line => `      ${line}`.trimEnd())
        .join("\n");
