/** Takes the bench's machine to a step, and records what the author does from there. */
import { contentOf, failures, sceneProblem } from "../../../authoring/solver/solve-run";
import { positionsOf } from "../../../authoring/studio/recording/positions";
import { Recorder } from "../../../authoring/studio/recording/recorder";
import { isEndless, scriptedCommand, type Action } from "../../../authoring/studio/recording/take";
import type { CommandRecord, ExpectationResult } from "../../../course/checks/check";
import { filesOf, type FileContent } from "../../../course/format/file-tree";
import type { Lesson, Step } from "../../../course/format/lesson";
import type { Scene } from "../../../course/format/setup";
import { solveActions, terminalOf } from "../../../course/format/solve-script";
import { opensShell } from "../../../course/proposals/container-shell";
import type { GuestState } from "../../../course/proposals/guest-state";
import { observe, propose, type Proposal } from "../../../course/proposals/propose";
import { LESSON_SCENE } from "../../../course/runner/lesson-setups";
import type { Observed } from "../../../course/runner/runner";
import { setScene, type SceneFailure } from "../../../course/runner/setup";
import { isResumed } from "../../../machine/machine";
import { abortable } from "../../../shared/async/abort";
import { DrydockError } from "../../../shared/errors";
import { explain } from "../../ui/common/explain";
import type { Position, RecordingMachine, Work } from "../../ui/studio/bench";
import { currentMemory, writePageMemory } from "../checkpoints/page-memory";
import type { LessonInHand } from "../lesson/open-lesson";
import type { DraftCheckpoints } from "./draft-checkpoints";
import type { PageBench } from "./page-bench";

const setupAt = ({ lesson, index, withSetup }: Position): Scene | undefined =>
    withSetup ? lesson.steps[index]?.prepare : undefined;

const nameOf = (position: Position): string =>
    JSON.stringify([positionsOf(position.lesson)[position.index], setupAt(position)]);

export class AuthorMachine implements RecordingMachine {
    readonly #recorder = new Recorder(() => this.#opened.workspace.contents());
    readonly actions = this.#recorder.actions;
    #at: { name: string; state: GuestState } | undefined;
    /** When `actions` began, in milliseconds since 1970. */
    #began = 0;

    constructor(
        private readonly bench: PageBench,
        private readonly checkpoints: DraftCheckpoints,
    ) {
        const { session, running, opened } = bench;
        session.renewed.listen(() => this.forget());
        session.worked.listen(event => {
            if (event.running) this.#recorder.started(event.command, running.list().at(-1)!.terminal);
        });
        opened.subscribe(({ transcript, workspace }) => {
            transcript.commands.listen(record => this.#recorder.ended(record));
            workspace.changes(change => this.#recorder.changed(change));
        });
    }

    get hasPosition(): boolean {
        return this.#at !== undefined;
    }

    isAt(position: Position): boolean {
        return this.bench.session.state.kind === "ready" && this.#at?.name === nameOf(position);
    }

    forget(): void {
        this.#at = undefined;
        this.#begin();
    }

    async goTo(position: Position, work: Work): Promise<void> {
        const { lesson, index } = position;
        try {
            for (let done = await this.#start(position, work); done < index; done++) {
                await this.#solve(lesson, done, work);
                await this.#save(lesson, done + 1, work);
            }
            await this.#arrive(position, work);
        } catch (thrown) {
            this.forget();
            throw thrown;
        }
    }

    async advance(position: Position, work: Work): Promise<void> {
        this.forget();
        await this.#save(position.lesson, position.index, work);
        await this.#arrive(position, work);
    }

    async perform(actions: readonly Action[], work: Work): Promise<Action[]> {
        const done: Action[] = [];
        work.progress("Replaying the recording");
        for (const action of actions) {
            const command = action.isKept && action.kind === "command" && scriptedCommand(action);
            if (command) {
                const { code, printed = "" } = await this.#type(command, action.terminal, work);
                done.push(isEndless(action) ? action : { ...action, code, printed });
                continue;
            }
            if (action.isKept && action.kind === "save") await this.#write(action.path, action.content);
            done.push(action);
        }
        return done;
    }

    async propose(actions: readonly Action[], { signal }: Work): Promise<Proposal[]> {
        await this.bench.session.giveWay();
        return propose(this.#at!.state, this.#opened.checker.sources(this.#observed(actions)), signal);
    }

    async judge(step: Step, actions: readonly Action[], { signal }: Work): Promise<ExpectationResult[]> {
        await this.bench.session.giveWay();
        return this.#opened.checker.check(step, this.#observed(actions, step), { signal, stopAtFailure: false });
    }

    get #opened(): LessonInHand {
        return this.bench.opened.state;
    }

    /** With the right answers to the step's questions. */
    #observed(actions: readonly Action[], step?: Step): Observed {
        const at = Date.now();
        const commands = actions.flatMap(one =>
            one.kind === "command" && (one.code !== undefined || opensShell(one))
                ? { ...one, code: one.code ?? 0, at }
                : [],
        );
        const answers = solveActions(step?.solve ?? []).filter(one => one.kind === "answer");
        return {
            commands,
            answers: new Map(answers.map(({ question, text }) => [question, text])),
            began: this.#began,
        };
    }

    #begin(): void {
        this.#recorder.clear();
        this.#began = Date.now();
    }

    /** Resolves to the number of steps that are done in the new machine. */
    async #start({ lesson, index }: Position, work: Work): Promise<number> {
        const { bench, checkpoints } = this;
        const positions = positionsOf(lesson);
        const from = bench.session.native ? undefined : await checkpoints.nearest(positions.slice(0, index + 1));
        if (from) {
            work.progress("Restoring a checkpoint");
            if (isResumed(await abortable(bench.start(lesson, "author", from), work.signal)))
                return positions.indexOf(from.point.step);
            await checkpoints.keepOnly([]); // such as those of a VM image that the site no longer has
        }
        work.progress(lesson.prepare ? "Starting the machine, with the lesson's setup" : "Starting the machine");
        await abortable(bench.start(lesson, "author"), work.signal);
        const setup = this.#opened.scenes.state.get(LESSON_SCENE);
        await requireSetup("lesson", lesson.prepare, async () =>
            setup?.kind === "failed" ? setup.failure : undefined,
        );
        if (lesson.prepare) await this.#save(lesson, 0, work);
        return 0;
    }

    /** In the terminals on the screen, whose folders and variables the next step builds on. */
    async #solve(lesson: Lesson, index: number, work: Work): Promise<void> {
        const step = lesson.steps[index]!;
        work.progress(`Replaying step ${index + 1}: ${step.title}`);
        await this.#setUp(step.prepare, work);
        this.#begin();
        for (const action of solveActions(step.solve))
            if (action.kind === "save")
                await this.#write(action.path, contentOf(filesOf(lesson.solution), action.from));
            else if (action.kind === "type") await this.#type(action.line, terminalOf(action), work);
        // its checks also wait for what the solution has started
        const failed = failures(await this.judge(step, this.actions.state, work));
        if (failed !== "")
            throw new DrydockError(
                "studio.broken-step",
                `Step ${index + 1} does not pass after its solution. ${failed}`,
                "Correct it under Edit, or remove it and record it again.",
            );
    }

    async #arrive(position: Position, work: Work): Promise<void> {
        work.progress("Reading the machine's state");
        await this.#setUp(setupAt(position), work);
        await this.bench.session.giveWay();
        const sources = this.#opened.checker.sources(this.#observed([]));
        const state = await observe(sources, position.lesson.cluster?.kubernetes === true, work.signal);
        this.#at = { name: nameOf(position), state };
        this.#begin();
    }

    async #save(lesson: Lesson, index: number, { progress, signal }: Work): Promise<void> {
        const { session, workbench } = this.bench;
        if (session.native) return;
        progress("Saving a checkpoint");
        const positions = positionsOf(lesson);
        await session
            .keep(this.checkpoints.labelOf(positions[index]!), life =>
                writePageMemory({ ...currentMemory(life, this.#opened, workbench.terminals.memory), files: undefined }),
            )
            .catch((thrown: unknown) => explain(workbench.notices, thrown));
        await this.checkpoints.keepOnly(positions);
        signal.throwIfAborted();
    }

    async #setUp(scene: Scene | undefined, { signal }: Work): Promise<void> {
        const { agent } = await abortable(this.bench.session.guest, signal);
        await requireSetup("step", scene, one =>
            setScene(one, { agent, write: (path, content) => this.#write(path, content) }, { signal }),
        );
    }

    async #write(path: string, content: FileContent): Promise<void> {
        await this.#opened.workspace.write(path, content);
        await this.bench.workbench.editor.refresh();
    }

    async #type(command: string, terminal: number, { signal }: Work): Promise<CommandRecord> {
        signal.throwIfAborted();
        const { commands, terminals } = this.bench.workbench;
        const [record] = await Promise.all([commands.next(signal), terminals.run(command, { terminal })]);
        return record;
    }
}

async function requireSetup(
    whose: "lesson" | "step",
    scene: Scene | undefined,
    prepare: (scene: Scene) => Promise<SceneFailure | undefined>,
): Promise<void> {
    const problem = await sceneProblem(whose, scene, { prepare });
    if (problem !== undefined) throw new DrydockError("studio.broken-setup", problem, "Correct it under Edit.");
}
