import { LessonEdit } from "../../../../authoring/studio/lessons/lesson-edit";
import { removeStep } from "../../../../authoring/studio/lessons/steps";
import { lineOf } from "../../../../authoring/studio/recording/blocks";
import { incomplete } from "../../../../authoring/studio/recording/draft-step";
import {
    effectOf,
    isEndless,
    repeated,
    replayed,
    scriptedCommand,
    withProposals,
    type Action,
    type Take,
} from "../../../../authoring/studio/recording/take";
import { indexOfTake, writeTake } from "../../../../authoring/studio/recording/write-take";
import type { ExpectationResult } from "../../../../course/checks/check";
import { writeYaml } from "../../../../course/format/yaml/write-yaml";
import { DrydockError } from "../../../../shared/errors";
import { explain } from "../../common/explain";
import { LONG_SHOWN_MILLISECONDS } from "../../common/notices.svelte";
import type { Bench, Position, RecordingMachine, Work } from "../bench";
import type { CourseView } from "../course-view.svelte";
import { Task } from "../task.svelte";
import type { SavedTake } from "./saved-take";

const NAMED_FILES = 5;

export const isWay = ({ kind }: Pick<Take, "kind">): boolean => kind === "right" || kind === "wrong";

/** Records a take, has its author review it, and writes it into the lesson. */
export class Recording {
    readonly task = new Task();
    /** The review's form edits it in place. */
    take = $state<Take>();
    #isRunning = $state(false);
    /** What the machine had seen when the checks were proposed or run, and what they said of another way. */
    #examined = $state.raw<{ actions: readonly Action[]; results?: ExpectationResult[] }>();

    constructor(
        private readonly course: CourseView,
        private readonly bench: Bench,
        private readonly machine: RecordingMachine,
        private readonly saved: SavedTake,
        private readonly trash?: { backUp(paths: readonly string[]): Promise<unknown> },
    ) {
        let before = machine.actions.state;
        machine.actions.subscribe(actions => {
            this.#follow(actions, before);
            before = actions;
        });
        course.draft.files.subscribe(() => this.#followLesson());
    }

    get isRunning(): boolean {
        return this.#isRunning;
    }

    get results(): ExpectationResult[] | undefined {
        return this.#examined?.results;
    }

    /** Whether the checks were proposed or run after exactly what the take keeps. */
    get isExamined(): boolean {
        return (
            this.take !== undefined &&
            this.#examined !== undefined &&
            effectOf(this.#examined.actions) === effectOf(replayed(this.take.actions))
        );
    }

    /** Paths of the files that the author has written in the machine outside a recording, or under Try. */
    get unrecordedFiles(): string[] {
        if (this.bench.user.state !== "author") return [...this.bench.triedFiles];
        return [...new Set(this.machine.actions.state.flatMap(one => (one.kind === "save" ? one.path : [])))];
    }

    async recover(): Promise<void> {
        this.take = await this.saved.recover();
        this.#followLesson();
    }

    /** For an effect, which then depends on every field of the take. */
    store(): void {
        this.saved.save(this.take && this.#plain);
    }

    async mayDiscardFiles(): Promise<boolean> {
        const { editor, question } = this.bench.workbench;
        await editor.saveAll();
        const files = this.unrecordedFiles;
        if (files.length === 0) return true;
        // under Try, one `npm install` writes thousands
        const more = files.length - NAMED_FILES;
        const names = files.slice(0, NAMED_FILES).join(", ") + (more > 0 ? ` and ${more} more` : "");
        return question.ask({
            title: "Discard unrecorded files?",
            text: `This needs another machine. Your changes to ${names} are in no recording, and will be lost.`,
            yes: "Discard them",
            no: "Stay here",
            danger: true,
        });
    }

    goToEnd(): Promise<void> {
        return this.task.run(work => this.machine.goTo(this.#positionOf({ kind: "step" }), work));
    }

    /** What the author has done at that position before counts too. `step`: as in `Take`. */
    start(kind: Take["kind"], step?: string): Promise<void> {
        return this.task.run(async work => {
            const position = this.#positionOf({ kind, step });
            if (!this.machine.isAt(position)) {
                if (!(await this.mayDiscardFiles())) return;
                await this.machine.goTo(position, work);
            }
            const actions = [...this.machine.actions.state];
            this.take = {
                format: 1,
                id: this.saved.id,
                folder: this.course.folder,
                lesson: this.course.reference?.lesson,
                kind,
                step,
                actions,
                title: "",
                text: "",
                isOwnWork: false,
                undo: "",
            };
            this.#examined = undefined;
            this.#isRunning = true;
        });
    }

    stop(): Promise<void> {
        return this.task.run(async work => {
            const take = this.take!;
            await this.bench.workbench.editor.saveAll();
            this.#isRunning = false;
            // a command that fails may be the point of a wrong way
            if (take.kind === "wrong")
                for (const one of take.actions) one.isKept = one.kind === "save" || scriptedCommand(one) !== undefined;
            // what was typed in a container's shell is not recorded, so the checks must not rest on it
            const hasShell = repeated(take.actions).some(one => one.kind === "command" && isEndless(one));
            if (take.kind === "step" && hasShell) await this.#replay(work);
            else if (this.machine.isAt(this.#positionOf(take))) await this.#examine(take, work);
        });
    }

    /** Goes back, and does only what the take keeps. */
    replay(): Promise<void> {
        return this.task.run(work => this.#replay(work));
    }

    accept(): Promise<void> {
        return this.task.run(async work => {
            const { course, machine } = this;
            if (this.take!.kind === "step" && !this.isExamined) await this.#confirmChecks(work);
            const take = this.#plain;
            const from = this.#positionOf(take);
            const [failure] =
                (this.isExamined &&
                    this.results?.flatMap(({ result }) => (result.status === "fail" ? result.code : []))) ||
                [];
            const isThere = machine.isAt(from) && this.isExamined && machine.actions.state === this.#examined?.actions;
            await course.draft.edit(
                writeTake(take, { files: course.files, lesson: from.lesson, bundled: course.images, failure }),
            );
            this.#end();
            if (isWay(take)) return;
            const to = {
                lesson: course.requireLesson(),
                index: from.index + Number(take.kind === "step"),
                withSetup: false,
            };
            // a setup's commands run in another shell than the terminal's
            const isSame = isThere && (take.kind === "step" || take.actions.every(({ kind }) => kind === "save"));
            await (isSame ? machine.advance(to, work) : machine.goTo(to, work));
        });
    }

    async discard(): Promise<void> {
        const asked = {
            title: "Discard this recording?",
            text: "Its commands and files will be lost. The lesson stays as it is.",
            yes: "Discard it",
            no: "Keep it",
            danger: true,
        };
        if (this.take?.actions.length === 0) this.take = undefined;
        else if (await this.bench.workbench.question.ask(asked)) this.#end();
    }

    removeStep(index: number): Promise<void> {
        return this.task.run(async () => {
            const { notices } = this.bench.workbench;
            const lesson = this.course.requireLesson();
            const edit = new LessonEdit(this.course.files, this.course.folder);
            removeStep(edit, lesson, index);
            await this.trash?.backUp([...edit.edits.keys()]);
            const undo = await this.course.draft.edit(edit.edits);
            const run = (): void => void undo().catch((thrown: unknown) => explain(notices, thrown));
            notices.say(`Removed "${lesson.steps[index]!.title}".`, { label: "Undo", run }, LONG_SHOWN_MILLISECONDS);
        });
    }

    get #plain(): Take {
        return $state.snapshot(this.take) as Take;
    }

    /** The author can rename or delete a lesson while its take waits. */
    #followLesson(): void {
        if (this.take && this.course.follow(this.take)) Object.assign(this.take, this.course.reference);
    }

    #positionOf(take: Pick<Take, "kind" | "step">): Position {
        if (this.take && this.take.folder !== this.course.heading?.folder)
            throw new DrydockError(
                "studio.lesson-gone",
                `The recording's lesson, ${this.take.folder}, is no longer in the course.`,
                "Bring it back, or discard the recording.",
            );
        const lesson = this.course.requireLesson();
        return { lesson, index: indexOfTake(take, lesson), withSetup: isWay(take) };
    }

    #follow(actions: readonly Action[], before: readonly Action[]): void {
        const { take } = this;
        const { lesson } = this.course;
        if (!take) return;
        // a machine that is restarted reports an empty list, and the take must survive that
        if (actions.length === 0 && !this.machine.hasPosition) this.#isRunning = false;
        else if (this.#isRunning) take.actions = [...actions];
        else if (take.kind === "wrong" && lesson && !this.task.isBusy)
            for (const one of actions)
                if (one.kind === "command" && one.isKept && !before.includes(one))
                    take.undo = `${take.undo}\n${lineOf(one, lesson, true)}`.trim();
    }

    async #replay(work: Work): Promise<void> {
        const take = this.take!;
        this.#examined = undefined;
        await this.machine.goTo(this.#positionOf(take), work);
        take.actions = await this.machine.perform(this.#plain.actions, work);
        await this.#examine(take, work);
    }

    /** A check may rest on a command that has been unticked since, and the step could then never pass. */
    async #confirmChecks(work: Work): Promise<void> {
        const ticked = (): string =>
            JSON.stringify((this.take!.checks ?? []).flatMap(({ yaml, isTicked }) => (isTicked ? yaml : [])).sort());
        const before = ticked();
        await this.#replay(work);
        if (ticked() !== before)
            throw incomplete("The ticked commands and files call for other checks.", "Review them, then add the step.");
    }

    async #examine(take: Take, work: Work): Promise<void> {
        const actions = this.machine.actions.state;
        const kept = repeated(this.#plain.actions);
        if (isWay(take)) {
            work.progress("Running the step's checks");
            const { lesson, index } = this.#positionOf(take);
            this.#examined = { actions, results: await this.machine.judge(lesson.steps[index]!, kept, work) };
            return;
        }
        if (take.kind === "step") {
            work.progress("Looking at what changed");
            const proposed = (await this.machine.propose(kept, work)).map(({ check, isTicked }) => ({
                yaml: writeYaml(check),
                isTicked,
            }));
            take.checks = withProposals(take.checks ?? [], proposed);
        }
        this.#examined = { actions };
    }

    #end(): void {
        this.take = undefined;
        this.machine.forget();
    }
}
