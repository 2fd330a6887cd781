/** Proves a project: its reference solution earns all tested points, its starter files do not, and each sample earns its own. */
import { filesOf } from "../../course/format/file-tree";
import type { Lesson, Sample } from "../../course/format/lesson";
import { RequestWatch } from "../../course/project/request-watch";
import { needsReview, STATUS_WORDS, type RubricRun } from "../../course/project/results";
import { runRubric, testedItems } from "../../course/project/run-rubric";
import { sumPoints } from "../../course/runner/scoring/score";
import type { Proof, ProvingOptions, SolveNews } from "./proof";
import { InTurn } from "./in-turn";

interface Trial extends Omit<Sample, "points"> {
    /** undefined: fewer than all. */
    points: number | undefined;
}

type Options = Pick<ProvingOptions, "open" | "signal" | "native"> & Required<Pick<ProvingOptions, "inRoom" | "where">>;

/** The reference solution runs `runs` times, and everything else once. */
export async function proveProject(
    lesson: Lesson,
    runs: number,
    { say, progress, onStep }: SolveNews,
    { open, inRoom, where, native, signal = new AbortController().signal }: Options,
): Promise<Proof> {
    const items = testedItems(lesson);
    const possible = sumPoints(items.map(({ points }) => points));
    const trials: Trial[] = [
        ...Array.from({ length: runs }, (_, index) => ({
            name: `reference solution, run ${index + 1}`,
            files: lesson.solution,
            points: possible,
        })),
        { name: "starter files", files: lesson.start, points: undefined },
        ...(lesson.samples ?? []).map(sample => ({ ...sample, name: `sample ${sample.name}` })),
    ];
    const voices = new InTurn(say);
    let milliseconds = 0;

    async function run({ name, files }: Trial): Promise<RubricRun> {
        signal.throwIfAborted();
        const began = performance.now();
        progress(`${name}, starting the machine`);
        const requests = new RequestWatch();
        const target = await open(lesson, requests.watchStandIns);
        try {
            return await runRubric(lesson, filesOf(files), target.guest(), {
                signal,
                native,
                requests,
                onItem: ({ title }) => progress(`${name}: ${title}`),
            });
        } finally {
            await target.close();
            milliseconds += performance.now() - began;
        }
    }

    async function judge(trial: Trial, index: number): Promise<{ earned: number; problem: string | undefined }> {
        const found = await run(trial);
        signal.throwIfAborted();
        const earned = sumPoints(items.map(({ id, points }) => (found.items[id]!.status === "passed" ? points : 0)));
        // an item without points must pass too
        const isAll = items.every(({ id }) => found.items[id]!.status === "passed");
        const isRight =
            index < runs ? isAll : trial.points === undefined ? !isAll || items.length === 0 : earned === trial.points;
        const problem = needsReview(found)
            ? "An item needs review, so the run proves nothing."
            : isRight
              ? undefined
              : `It earns ${earned} points, but should ${trial.points === undefined ? "fail an item" : index < runs ? "pass every item" : `earn ${trial.points}`}.`;
        const lines = items.map(({ id, title }) => {
            const { status, why = "", log, title: own = title } = found.items[id]!;
            if (index < runs) onStep?.({ step: id, problem: status === "passed" ? undefined : why }, index + 1);
            return `  ${own}: ${STATUS_WORDS[status]}${why && `. ${why}`}\n${problem && log ? `${log.replace(/^/gm, "      ")}\n` : ""}`;
        });
        const verdict = problem ? `BROKEN. ${problem}` : `${earned} of ${possible} tested points, as expected`;
        voices.speak(index + 1, `\n${lesson.id}, ${trial.name}\n${lines.join("")}  ${verdict}\n`);
        voices.end(index + 1);
        return { earned, problem };
    }

    const judged = await Promise.all(trials.map((trial, index) => inRoom(() => judge(trial, index))));
    const broken = judged.find(({ problem }) => problem !== undefined);
    const seconds = Math.round(milliseconds / 1000);
    say(`\n${lesson.id}: ${broken ? "BROKEN" : "passed"}${where}, ${seconds} s\n`);
    const results: Proof["results"] = {
        version: 3,
        status: broken ? "fail" : "pass",
        message: broken?.problem ?? null,
        tests: judged.map(({ problem }, index) => ({
            name: trials[index]!.name,
            status: problem ? "fail" : "pass",
            message: problem ?? null,
            task_id: index + 1,
            code: null,
            milliseconds: null,
        })),
        points: { earned: judged[0]!.earned, possible },
        milliseconds: Math.round(milliseconds),
    };
    return { lesson: lesson.id, seconds, lostMachines: 0, steps: [], results, prose: undefined, passed: !broken };
}
