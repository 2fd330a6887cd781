import type { SolveNews } from "../../../../authoring/solver/proof";
import { proveLesson } from "../../../../authoring/solver/prove-lesson";
import { runsForAlternatives } from "../../../../authoring/solver/runs";
import { classmateSeed, furtherSeeds } from "../../../../authoring/solver/students/seeds";
import { readLesson } from "../../../../authoring/studio/lessons/read-lesson";
import type { Lesson } from "../../../../course/format/lesson";
import { withHidden } from "../../../../course/format/parse/hidden";
import { sameBytes } from "../../../../shared/bytes/same-bytes";
import { DrydockError } from "../../../../shared/errors";
import type { DraftFiles } from "../../../../shared/storage/saved-drafts";
import { plainText } from "../../../../shared/text/plain-text";
import type { Bench } from "../bench";
import type { CourseView } from "../course-view.svelte";
import { Task } from "../task.svelte";

export type Run = number | "text";

interface Proved {
    files: DraftFiles;
    lesson: Lesson;
    runs: readonly Run[];
    reports: readonly { run: Run; step: string; problem: string | undefined }[];
    /** As `solve` prints it. */
    log: string;
    /** undefined until the end. */
    passed?: boolean;
    /** Why another student's solution is a problem for this challenge. */
    copied?: string | undefined;
}

/** As `solve`: a second run shows what passed by luck. */
const LEAST_RUNS = 2;

/** `solve --prose` for the lessons of a draft. */
export class ProofView {
    readonly task = new Task();
    /** By the lesson's folder. */
    #proofs = $state.raw<Readonly<Record<string, Proved>>>({});

    constructor(
        private readonly course: CourseView,
        private readonly bench: Bench,
    ) {}

    get current(): Proved | undefined {
        return this.#proofs[this.course.folder];
    }

    /** Whether the lesson's files have changed since its last proof began. */
    isStale(folder: string): boolean {
        const [then, now] = [this.#proofs[folder]?.files, this.course.remix.readable];
        return [...(then?.keys() ?? []), ...now.keys()].some(path => {
            if (!path.startsWith(`${folder}/`)) return false;
            const [one, other] = [then?.get(path), now.get(path)];
            // a borrowed lesson's files are made anew after each save
            return one !== other && !(one && other && sameBytes(one, other));
        });
    }

    /** undefined: no proof of the lesson as it is now has ended. */
    hasPassed(folder: string): boolean | undefined {
        return this.isStale(folder) ? undefined : this.#proofs[folder]?.passed;
    }

    run(): Promise<void> {
        return this.task.run(async ({ signal, progress }) => {
            const [files, { folder }] = [this.course.remix.readable, this.course];
            const lesson = withHidden(this.course.requireLesson());
            const withSeed = (seed: string): Lesson => {
                const other = readLesson(files, folder, seed);
                if (other) return withHidden(other);
                throw new DrydockError(
                    "studio.unreadable",
                    "The lesson cannot be read with another student's values.",
                    "Check its vars under Edit.",
                );
            };
            const variants = furtherSeeds(lesson).map(withSeed);
            const classmate = lesson.challenge && withSeed(classmateSeed(lesson));
            const runs = Math.max(LEAST_RUNS, runsForAlternatives(lesson));
            let proved: Proved = {
                files,
                lesson,
                runs: [
                    ...Array.from({ length: runs }, (_, at) => at + 1),
                    ...(lesson.project ? [] : ["text" as const]),
                ],
                reports: [],
                log: "",
            };
            const update = (more: Partial<Proved>): void => {
                proved = { ...proved, ...more };
                this.#proofs = { ...this.#proofs, [folder]: proved };
            };
            const onStep: NonNullable<SolveNews["onStep"]> = ({ step, problem }, run) => {
                const others = proved.reports.filter(one => one.run !== run || one.step !== step);
                update({ reports: [...others, { run, step, problem: problem && plainText(problem) }] });
            };
            update({});
            this.bench.stop(); // two VMs would share the memory and the cores
            const {
                passed,
                prose = [],
                copied,
            } = await proveLesson(
                lesson,
                { runs, prose: true, reloads: false, verbose: false },
                { progress, onStep, say: text => update({ log: proved.log + plainText(text) }) },
                { signal, variants, classmate, open: (one, watch) => this.bench.openTarget(one, signal, watch) },
            );
            for (const report of prose) onStep(report, "text"); // a text without blocks needs no run
            update({ passed, copied: copied?.problem });
        });
    }
}
