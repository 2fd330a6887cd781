/** Solves one lesson in fresh machines and tells how it goes. */
import pLimit from "p-limit";
import { english } from "../../shared/i18n/translate";
import type { Lesson } from "../../course/format/lesson";
import { FreshMachines } from "./fresh-machines";
import { InTurn } from "./in-turn";
import type { HowToProve, Proof, ProvingOptions, SolveNews } from "./proof";
import { proveProject } from "./prove-project";
import { runProse, type ProseReport } from "./prose/run";
import { runsOfSolution } from "./runs";
import { resultsOf, runSolution, type StepReport } from "./solve-run";
import type { OpenTarget } from "./guest-target";
import { runCopied, type CopiedReport } from "./students/copied";
import { blocksOf } from "./prose/blocks";

/** Solves it in `runs` fresh machines, or until a step is broken. */
export async function proveLesson(
    lesson: Lesson,
    { runs, prose: wantsProse, pause = 0, reloads, verbose }: HowToProve,
    { say, progress, onStep }: SolveNews,
    { signal, open, where = "", native, inRoom = pLimit(1), variants = [], classmate }: ProvingOptions,
): Promise<Proof> {
    if (lesson.project)
        return proveProject(lesson, runs, { say, progress, onStep }, { signal, open, where, native, inRoom });
    let milliseconds = 0;
    const machines = new FreshMachines(open, () =>
        say(
            "\n  The machine stopped answering: this computer may be too busy. The lesson is tried once more in a fresh one.\n",
        ),
    );
    const inMachine = async <Report extends { problem: string | undefined }>(
        title: string,
        work: (target: OpenTarget) => Promise<Report[]>,
        taken = lesson,
    ): Promise<Report[]> => {
        const began = performance.now();
        progress(`${title}, starting the machine`);
        const reports = await machines.use(work, isBroken, taken);
        milliseconds += performance.now() - began;
        return reports;
    };
    const done: StepReport[][] = [];
    const voices = new InTurn(say);
    const solveOnce = async (run: number) => {
        signal?.throwIfAborted();
        if (done.some(isBroken)) return; // it would report the same
        const title = `run ${run} of ${runs}`;
        voices.speak(run, `\n${lesson.id}, ${title}\n`);
        const taken = [lesson, ...variants][(run - 1) % (variants.length + 1)]!;
        const solve = (target: OpenTarget): Promise<StepReport[]> =>
            runSolution(taken, target, {
                signal,
                otherWay: run - 1 - runsOfSolution(lesson),
                reloads,
                onWork: (step, what) => progress(`${title}, ${placeOf(lesson, step)}: ${oneLine(what)}`),
                onStep: report => {
                    onStep?.(report, run);
                    voices.speak(run, stepLines(report, verbose));
                },
            });
        done[run - 1] = await inMachine(title, solve, taken);
        voices.end(run);
    };
    await Promise.all(Array.from({ length: runs }, (_, index) => inRoom(() => solveOnce(index + 1))));
    const results = resultsOf(lesson, done);
    let prose: ProseReport[] | undefined;
    if (wantsProse && results.status === "pass" && isAllOwnWork(lesson))
        prose = lesson.steps.map(({ id }) => ({ step: id, problem: undefined, ownWork: true, seconds: 0 }));
    else if (wantsProse && results.status === "pass") {
        const follow = (target: OpenTarget) =>
            runProse(lesson, target, {
                signal,
                pause,
                ...(verbose && { onCommand: ({ command, output }) => say(`    --- ${command}\n${indent(output)}\n`) }),
                onWork: (step, what) => progress(`by its text, ${placeOf(lesson, step)}: ${oneLine(what)}`),
                onStep: ({ step, problem, ownWork, seconds }) => {
                    onStep?.({ step, problem }, "text");
                    say(
                        `  ${step}: ${problem === undefined ? `the text works${ownWork ? ", with the student's own work" : ""}` : `BROKEN. ${problem}`} (${seconds.toFixed(1)} s)\n`,
                    );
                },
            });
        prose = await inRoom(() => {
            say(`\n${lesson.id}, by its text\n`);
            return inMachine("by its text", follow);
        });
    }
    let copied: CopiedReport | undefined;
    if (classmate && results.status === "pass") {
        const slowest = Math.max(0, ...done.flat().flatMap(({ commands }) => commands.map(one => one.seconds)));
        const copy = async (target: OpenTarget): Promise<CopiedReport[]> => [
            await runCopied(lesson, classmate, target, (2 * slowest + COPY_MARGIN_SECONDS) * 1_000),
        ];
        [copied] = await inRoom(() => inMachine("with another student's solution", copy));
        const { problem, passed: steps } = copied!;
        say(
            `\n${lesson.id}, with another student's solution\n  ${problem === undefined ? `it passes ${steps.length} of ${english("{count} {count, plural, one {step} other {steps}}", { count: lesson.steps.length })}` : `BROKEN. ${problem}`}\n`,
        );
    }
    const passed = results.status === "pass" && !isBroken([...(prose ?? []), ...(copied ? [copied] : [])]);
    const seconds = Math.round(milliseconds / 1000);
    const again = machines.lost === 0 ? "" : ", at the second try: the first machine had stopped answering";
    say(`\n${lesson.id}: ${passed ? "passed" : "BROKEN"}${where}, ${seconds} s${again}\n`);
    const steps = done.flatMap((reports, index) =>
        reports.map(({ step, seconds: took, checkSeconds, checkInstructions, commands, keptBytes }) => ({
            run: index + 1,
            step,
            seconds: took,
            checkSeconds,
            checkInstructions,
            commands,
            keptBytes,
        })),
    );
    return {
        lesson: lesson.id,
        seconds,
        lostMachines: machines.lost,
        steps,
        results,
        prose,
        ...(copied && { copied }),
        passed,
    };
}

/** A copied line gets twice the time of the slowest one in the student's own solution, and this. */
const COPY_MARGIN_SECONDS = 5;

/** Its text has nothing to click, to answer or to verify, so a run by the text would only repeat the solution. */
const isAllOwnWork = (lesson: Lesson): boolean =>
    blocksOf(lesson).every(({ text, after }) => text.length + after.length === 0) &&
    lesson.steps.every(({ observe, questions }) => observe === undefined && questions.length === 0);

const isBroken = (reports: readonly { problem: string | undefined }[]): boolean =>
    reports.some(({ problem }) => problem !== undefined);

const placeOf = ({ steps }: Lesson, id: string): string =>
    `step ${steps.findIndex(step => step.id === id) + 1} of ${steps.length} (${id})`;

const oneLine = (text: string): string => text.replace(/\s*\n\s*/g, "; ");

function stepLines(report: StepReport, verbose: boolean): string {
    const lines = report.commands.map(
        ({ line, code, seconds, instructions }) =>
            `    ${seconds.toFixed(1).padStart(6)} s ${million(instructions).padStart(8)}  ${code === 0 ? "" : `(exit status ${code}) `}${line}\n`,
    );
    const shown =
        verbose || report.problem !== undefined
            ? report.commands.map(({ line, output }) => `    --- ${line}\n${indent(output)}\n`)
            : [];
    const verdict =
        report.problem === undefined
            ? `fails before, passes after${report.otherWay === undefined ? "" : ` "${report.otherWay}"`}${refused(report.wrong)}${kept(report.keptBytes)}`
            : `BROKEN. ${report.problem}`;
    const excerpts =
        report.problem === undefined
            ? []
            : report.after.flatMap(({ describes, result }) =>
                  result.status === "fail" && result.excerpt
                      ? [`    --- ${describes}\n${indent(result.excerpt)}\n`]
                      : [],
              );
    return `  ${report.step}: ${verdict} (${report.seconds.toFixed(1)} s; the check took ${report.checkSeconds.toFixed(1)} s${report.checkInstructions === 0 ? "" : ` and ${million(report.checkInstructions)} instructions`})\n${lines.join("")}${shown.join("")}${excerpts.join("")}`;
}

/** Nothing for 0: only the emulator counts instructions. */
const million = (instructions: number) => (instructions === 0 ? "" : `${instructions} M`);

const refused = (wrong: readonly string[]) =>
    wrong.length === 0
        ? ""
        : `, refuses ${english("{count} {count, plural, one {wrong answer} other {wrong answers}}", { count: wrong.length })}`;

const kept = (bytes: number | undefined) =>
    bytes === undefined ? "" : `, kept in ${(bytes / 1e6).toFixed(1)} MB and continued`;

/** The last lines, without colours. */
const indent = (output: string) =>
    output
        .replace(/\x1b\[[0-9;?]*[a-zA-Z]/g, "")
        .trimEnd()
        .split(/\r?\n/)
        .slice(-40)
        .map(line => `      ${line}`)
        .join("\n");
