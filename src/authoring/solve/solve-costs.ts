/** What a course costs in time: each step, and the slowest commands. */
import { english } from "../../shared/i18n/translate";
import type { StepReport } from "../solver/solve-run";

export interface LessonCosts {
    lesson: string;
    steps: readonly Pick<StepReport, "step" | "seconds" | "checkSeconds" | "commands">[];
}

/** How many commands are listed. */
const SLOWEST = 10;

/** A table for people. A step or command that was run several times counts with its mean. */
export function costsTable(lessons: readonly LessonCosts[]): string {
    const steps = lessons.flatMap(({ lesson, steps: all }) =>
        grouped(all, ({ step }) => step).map(([step, runs]) => ({
            place: `${lesson}#${step}`,
            seconds: mean(runs.map(run => run.seconds)),
            check: mean(runs.map(run => run.checkSeconds)),
        })),
    );
    const commands = lessons.flatMap(({ lesson, steps: all }) =>
        grouped(
            all.flatMap(({ step, commands: typed }) => typed.map(command => ({ step, ...command }))),
            ({ step, line }) => `${step}\n${line}`,
        ).map(([, runs]) => ({
            place: `${lesson}#${runs[0]!.step}`,
            line: runs[0]!.line,
            seconds: mean(runs.map(run => run.seconds)),
            instructions: mean(runs.map(run => run.instructions)),
        })),
    );
    const slowest = commands.sort((one, other) => other.seconds - one.seconds).slice(0, SLOWEST);
    const width = Math.max(...[...steps, ...slowest].map(({ place }) => place.length), 0);
    const seconds = (value: number) => value.toFixed(1).padStart(7);
    // without the emulator (--native) nobody counts them
    const counted = slowest.some(({ instructions }) => instructions > 0);
    return [
        "Time per step (seconds in all, and for the check after the solution):",
        ...steps.map(({ place, seconds: all, check }) => `  ${place.padEnd(width)} ${seconds(all)} ${seconds(check)}`),
        "",
        `Slowest commands (seconds${counted ? ", and millions of the guest's instructions" : ""}):`,
        ...slowest.map(
            ({ place, seconds: took, instructions, line }) =>
                `  ${place.padEnd(width)} ${seconds(took)}${counted ? ` ${String(Math.round(instructions)).padStart(7)}` : ""}  ${line}`,
        ),
        "",
    ].join("\n");
}

/** What the machines take that were kept after each step. */
export function keptSizes(lessons: readonly { steps: readonly Pick<StepReport, "keptBytes">[] }[]): string {
    const sizes = lessons
        .flatMap(({ steps }) => steps.flatMap(({ keptBytes }) => keptBytes ?? []))
        .sort((one, other) => one - other);
    if (sizes.length === 0) return "No machine was kept.\n";
    const megabytes = (bytes: number) => `${(bytes / 1e6).toFixed(1)} MB`;
    return `Kept after ${english("{count} {count, plural, one {step} other {steps}}", { count: sizes.length })}: median ${megabytes(sizes[sizes.length >> 1]!)}, largest ${megabytes(sizes.at(-1)!)}.\n`;
}

function grouped<Item>(items: readonly Item[], keyOf: (item: Item) => string): [string, Item[]][] {
    const groups = new Map<string, Item[]>();
    for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
    return [...groups];
}

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
