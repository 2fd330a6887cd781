/** The end of the output of `npm test`. */
import type { Omission } from "./job";
import type { Finished } from "./run-jobs";
import { UNAFFECTED } from "./selection/plan";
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
        ...section(
            "Notes:",
            finished.flatMap(({ notes = [] }) => notes),
        ),
        "",
        ...table(finished),
        `${seconds} s in all, two jobs at a time`,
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
            sum(own, ({ seconds }) => seconds),
        );
    });
    return [row("suite", "passed", "failed", "seconds"), ...rows];
}

/** Whole suites by their reason, then single jobs by suite and reason. */
export function omissionLines(omitted: readonly Omission[]): string[] {
    const whole = omitted.filter(({ name }) => name === undefined);
    const single = omitted.filter(({ name }) => name !== undefined);
    return [
        ...grouped(whole, ({ why }) => why).map(([why, all]) => `${all.map(({ suite }) => suite).join(", ")}: ${why}`),
        ...grouped(single, ({ suite, why }) => `${suite}: ${why}`).flatMap(([title, all]) =>
            // these would be hundreds of lines
            all[0]!.why === UNAFFECTED ? `${title} (${all.length})` : [title, ...all.map(({ name }) => `    ${name}`)],
        ),
    ];
}

const grouped = (omitted: readonly Omission[], keyOf: (one: Omission) => string): [string, Omission[]][] =>
    [...new Set(omitted.map(keyOf))].map(key => [key, omitted.filter(one => keyOf(one) === key)]);
