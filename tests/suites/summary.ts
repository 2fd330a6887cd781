/** The end of the output of `npm test`. */
import type { Finished, Omission } from "./job";
import { suiteNames } from "./suites";

/** Its last line is "N passed, N failed", if anything ran. `seconds`: wall time of the whole run. */
export function summaryOf(finished: readonly Finished[], omitted: readonly Omission[], seconds: number): string {
    const section = (title: string, lines: string[]): string[] =>
        lines.length === 0 ? [] : ["", title, ...lines.map(line => `  ${line}`)];
    const failures = finished.flatMap(({ failures }) => failures);
    return [
        ...section("Not run:", omissionLines(omitted)),
        ...section(
            "Skipped:",
            finished.flatMap(({ skipped = [] }) => skipped),
        ),
        "",
        ...table(finished),
        `${seconds} s in all`,
        ...failures.map(failure => `  failed: ${failure}`),
        "",
        finished.length === 0
            ? "No job ran."
            : `${sum(finished, ({ passed }) => passed)} passed, ${failures.length} failed`,
    ].join("\n");
}

const sum = (finished: readonly Finished[], of: (one: Finished) => number): number =>
    finished.reduce((total, one) => total + of(one), 0);

function table(finished: readonly Finished[]): string[] {
    const row = (name: string, ...cells: (string | number)[]): string =>
        name.padEnd(11) + cells.map(cell => String(cell).padStart(9)).join("");
    const rows = ["setup", ...suiteNames].flatMap(suite => {
        const own = finished.filter(({ job }) => job.suite === suite);
        if (own.length === 0) return [];
        return row(
            suite,
            sum(own, ({ passed }) => passed),
            sum(own, ({ failures }) => failures.length),
            Math.round(sum(own, ({ seconds }) => seconds)),
        );
    });
    return [row("suite", "passed", "failed", "seconds"), ...rows];
}

/** Longer lists would bury the failures. */
const MOST_NAMED = 5;

/** Whole suites by their reason, then single jobs by suite and reason. */
export function omissionLines(omitted: readonly Omission[]): string[] {
    const whole = omitted.filter(({ name }) => name === undefined);
    const single = omitted.filter(({ name }) => name !== undefined);
    return [
        ...grouped(whole, ({ why }) => why).map(([why, all]) => `${all.map(({ suite }) => suite).join(", ")}: ${why}`),
        ...grouped(single, ({ suite, why }) => `${suite}: ${why}`).flatMap(([title, all]) =>
            all.length > MOST_NAMED
                ? `${title} (${all.length} jobs)`
                : [title, ...all.map(({ name }) => `    ${name}`)],
        ),
    ];
}

const grouped = (omitted: readonly Omission[], keyOf: (one: Omission) => string): [string, Omission[]][] =>
    [...new Set(omitted.map(keyOf))].map(key => [key, omitted.filter(one => keyOf(one) === key)]);
