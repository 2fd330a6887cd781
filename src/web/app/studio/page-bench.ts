/** The student's session and workbench, for a draft. Nothing of their files and progress is stored. */
import { RequestWatch } from "../../../course/project/request-watch";
import { runRubric } from "../../../course/project/run-rubric";
import type { OpenTarget } from "../../../authoring/solver/guest-target";
import type { Lesson } from "../../../course/format/lesson";
import { createEngine } from "../../../course/runner/lesson-runner";
import { LessonScenes } from "../../../course/runner/lesson-setups";
import { RunningCommands } from "../../../course/runner/running-commands";
import { createStepChecker, type Surroundings } from "../../../course/runner/step-checker";
import { Transcript } from "../../../course/runner/transcript";
import { createWorkspace } from "../../../course/workspace/create-workspace";
import type { KeptPoint } from "../../../machine/checkpoints";
import type { Machine } from "../../../machine/machine";
import { openPreview } from "../../../sandbox/preview/open";
import { DrydockError } from "../../../shared/errors";
import { Store } from "../../../shared/state/store";
import { createMemoryStorage } from "../../../shared/storage/memory";
import type { Bench, User } from "../../ui/studio/bench";
import type { WorkbenchOptions } from "../../ui/workbench-options";
import { Workbench } from "../../ui/workbench.svelte";
import type { PageMemory } from "../checkpoints/page-memory";
import type { LessonInHand } from "../lesson/open-lesson";
import { needsOf } from "../session/machine-needs";
import { Session } from "../session/session";
import { startMachine } from "../startup/starting";
import type { Machines } from "./machines";
import { followTriedFiles } from "./tried-files";

export interface Restored {
    point: KeptPoint;
    memory: PageMemory;
}

export class PageBench implements Bench {
    readonly workbench: Workbench;
    readonly session: Session;
    readonly running = new RunningCommands();
    /** Each machine gets its own. */
    readonly opened: Store<LessonInHand>;
    readonly user = new Store<User>(undefined);
    /** Counts the stops, so that a start that was overtaken gives up. */
    #stops = 0;
    #folder: string | undefined;
    /** Only while `opened` is a student's. */
    #triedFiles: (() => string[]) | undefined;

    constructor(
        private readonly machines: Machines,
        first: LessonInHand,
        options: Pick<WorkbenchOptions, "notices" | "settings" | "picture" | "navigate">,
    ) {
        const { network, config } = machines;
        this.opened = new Store(first);
        this.session = new Session({
            createMachine: () => machines.create(this.opened.state.engine.state.lesson),
            native: machines.areNative,
            needs: {},
            lesson: first,
            network,
            running: this.running,
            openPreview: ports => openPreview({ ...ports, origins: config.previewOrigins, tabs: config.previewTabs }),
        });
        const course = {
            index: new Store(undefined),
            finished: new Store(new Set<string>()),
            load: async () => undefined,
        };
        this.workbench = new Workbench({
            ...options,
            lesson: first,
            course,
            sandbox: this.session,
            webContainers: config.webContainers,
            testProject: async (project, files, options) => {
                const requests = new RequestWatch();
                const target = await this.openTarget(project, options.signal, requests.watch);
                return runRubric(project, files, target.guest(), { ...options, requests }).finally(() =>
                    target.close(),
                );
            },
        });
        this.workbench.start();
    }

    get triedFiles(): string[] {
        return this.#triedFiles?.() ?? [];
    }

    async show(lesson: Lesson, folder: string): Promise<void> {
        const { engine } = this.opened.state;
        // renaming the lesson's folder must not discard them
        const isSame = folder === this.#folder || (this.triedFiles.length > 0 && lesson.id === engine.state.lesson.id);
        this.#folder = folder;
        if (isSame) return engine.revise(lesson);
        await this.#change(lesson, undefined);
    }

    async startAsStudent(lesson: Lesson): Promise<void> {
        await this.start(lesson, "student");
    }

    async resumeAsStudent(): Promise<void> {
        this.stop();
        this.user.set("student");
        await this.#startMachine(this.opened.state.engine.state.lesson);
    }

    /** Resolves when the lesson's setup has ended. */
    async start(lesson: Lesson, user: User, from?: Restored): Promise<Machine> {
        // a restored guest has the files
        await this.#change(from ? { ...lesson, start: {} } : lesson, user);
        return this.#startMachine(lesson, from);
    }

    stop(): void {
        this.#stops++;
        this.user.set(undefined);
        this.session.stop();
    }

    openTarget(lesson: Lesson, signal: AbortSignal, watch?: RequestWatch["watch"]): Promise<OpenTarget> {
        return this.machines.openTarget(lesson, signal, watch);
    }

    async #startMachine(lesson: Lesson, from?: Restored): Promise<Machine> {
        const { machines, session } = this;
        this.workbench.terminals.recall(from?.memory.terminals.map(one => ({ ...one, emptyPrompt: true })) ?? []);
        const machine = machines.create(lesson, from?.point);
        const life = from && { key: from.memory.key, since: from.memory.since, gaps: [] };
        await session.start({
            ...startMachine(machine, from?.point, machines.packs.forVm(from ? undefined : lesson)),
            life,
        });
        if (session.state.kind === "failed") throw session.state.error;
        return machine;
    }

    async #change(lesson: Lesson, user: User): Promise<void> {
        const stops = ++this.#stops;
        this.user.set(user);
        this.session.stop(needsOf(lesson));
        const { missedImages } = this.machines.network;
        const opened = await openDraftLesson(lesson, user === "student", {
            missedImages,
            running: () => this.running.list(),
        });
        if (stops === this.#stops) await this.session.change(opened);
        if (stops !== this.#stops) throw new DOMException("Another machine has taken its place.", "AbortError");
        this.opened.state.engine.dispose();
        this.#triedFiles =
            user === "student" ? followTriedFiles(opened, () => this.session.state.kind === "ready") : undefined;
        this.opened.set(opened);
        this.workbench.change(opened, undefined, user === "student");
        if (user === "author")
            for (const pane of ["editor", "terminal", "lesson"] as const) this.workbench.panes.show(pane);
    }
}

/** Only a student's steps pass and run their setups: in a recording, these would change what is being recorded. */
export async function openDraftLesson(
    lesson: Lesson,
    isStudent = false,
    surroundings?: Surroundings,
): Promise<LessonInHand> {
    const storage = createMemoryStorage();
    const checker = createStepChecker(surroundings);
    const scenes = new LessonScenes(isStudent ? lesson : { ...lesson, steps: [] });
    const entries: unknown[] = [];
    const transcript = new Transcript(lesson.id, {
        load: async () => entries,
        add: async (_lesson, entry) => void entries.push(entry),
    });
    const workspace = await createWorkspace({ lesson: lesson.id, start: lesson.start, store: storage.workspace });
    const engine = await createEngine({
        lesson,
        progress: storage.progress,
        check: isStudent
            ? checker.check
            : () =>
                  Promise.reject(
                      new DrydockError(
                          "check.no-machine",
                          "Checks do not run in this view.",
                          "Choose Try to take the lesson as a student.",
                      ),
                  ),
        mayCheck: step => !isStudent || scenes.allows(step),
        onCommand: record => transcript.command(record),
    });
    scenes.follow(engine, workspace);
    transcript.follow(engine);
    workspace.changes(() => engine.checkSoon());
    return { engine, workspace, checker, scenes, transcript, part: undefined, previous: undefined, next: undefined };
}
