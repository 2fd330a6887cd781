/** Solves one lesson with the `solve` command. */
import type { Proof } from "../../../src/authoring/passes/pass";
import { proofOf } from "../../../src/authoring/passes/records";
import type { SolvedLesson } from "../../../src/authoring/solve-lesson";
import type { Job, JobContext, Outcome } from "../job";
import { runProgram, script, type ProgramResult } from "../program";
import type { LessonEntry } from "../selection/project";

export interface LessonRuns {
    /** The solution, every accepted alternative and the text: natively if possible, and in the VM if that fails. */
    full: boolean;
    /** The solution in the VM; with `full` also the text, with ten minutes between its steps. */
    emulated: boolean;
}

/** Guesses, used until a duration is recorded. */
const SECONDS = { full: 60, emulated: 150 };

export function lessonJob({ id, packs, runs, record }: LessonEntry, { full, emulated }: LessonRuns): Job {
    let proof: Proof | undefined;
    const solve = async (context: JobContext, ...options: string[]): Promise<Outcome> => {
        const command = script("src/cli/main.ts", "solve", "--json", ...options, id);
        const outcome = solveOutcome(id, await runProgram(command, context, { capture: true }));
        proof = outcome.proof && { ...outcome.proof, ownWork: proof?.ownWork ?? outcome.proof.ownWork };
        return outcome;
    };
    return {
        suite: "solve",
        name: `${id}${!emulated ? "" : full ? " natively and in the VM" : " in the VM"}`,
        seconds: (full ? SECONDS.full : 0) + (emulated ? SECONDS.emulated : 0),
        needs: { packs, prebuilt: emulated ? [id] : [] },
        async run(context) {
            const outcomes = full ? [await solve(context, "--quick", "--prose", `--runs=${runs}`)] : [];
            const broken = outcomes.some(({ failures }) => failures.length > 0);
            if (emulated && proof?.ranIn !== "vm" && !broken)
                outcomes.push(await solve(context, "--runs=1", ...(full ? ["--pause=600"] : [])));
            return {
                passed: outcomes.reduce((sum, { passed }) => sum + passed, 0),
                failures: outcomes.flatMap(({ failures }) => failures),
                notes: outcomes.flatMap(({ notes = [] }) => notes),
            };
        },
        // a smoke test tries no alternatives: it can refute a pass, but not give one
        record: passed => (passed && !full ? undefined : record(passed ? proof : undefined)),
    };
}

/** Reads the output of `solve --json` for one lesson. */
export function solveOutcome(id: string, { code, text }: ProgramResult): Outcome & { proof?: Proof } {
    const solved = text.startsWith("{") ? (JSON.parse(text) as { lessons: SolvedLesson[] }).lessons[0] : undefined;
    if (!solved) return { passed: 0, failures: [`solve ${id}: exited with status ${code} and no report`] };
    const { results, prose = [], copied, nativeFailure } = solved;
    const failures = results.tests
        .filter(({ status }) => status !== "pass")
        .map(({ name, message, status }) => `solve ${id}: ${name}: ${message ?? status}`);
    const others = [
        ...prose.map(({ step, problem }) => [`the text of ${step}`, problem]),
        ...(copied ? [["a copied solution", copied.problem]] : []),
    ];
    for (const [name, problem] of others) if (problem !== undefined) failures.push(`solve ${id}: ${name}: ${problem}`);
    const passed = results.tests.length + others.length - failures.length;
    if (code !== 0 && failures.length === 0) failures.push(`solve ${id}: exited with status ${code}`);
    const forgiven = nativeFailure !== undefined && failures.length === 0;
    return {
        passed,
        failures,
        proof: proofOf(solved),
        notes: forgiven ? [`${id} passed in the VM but failed natively: ${nativeFailure}`] : [],
    };
}
