/**
 * A browser profile whose pages have the real state machine, checkpoint saver, drills and workspaces, around a fake VM.
 * Whatever takes time waits at a gate until the test lets it pass, so a page can be unloaded in the middle of anything.
 */
import { vi } from "vitest";
import type { Lesson } from "../../../../../src/course/format/lesson";
import type { MachineNeeds } from "../../../../../src/course/format/lesson-address";
import type { KeptPoint, KeptPoints, PointLabel } from "../../../../../src/machine/checkpoints";
import type { Machine } from "../../../../../src/machine/machine";
import type { Stop } from "../../../../../src/shared/async/lifetime";
import { DrydockError } from "../../../../../src/shared/errors";
import { Feed, Signal, Store } from "../../../../../src/shared/state/store";
import { createMemoryStorage } from "../../../../../src/shared/storage/memory";
import { MachineKeeper } from "../../../../../src/web/app/checkpoints/checkpoint-saver";
import { InputHold } from "../../../../../src/web/app/checkpoints/input-hold";
import { resumePoint } from "../../../../../src/web/app/checkpoints/last-checkpoint";
import { pageMemoryOf } from "../../../../../src/web/app/checkpoints/page-memory";
import { recalled } from "../../../../../src/web/app/checkpoints/restore-lesson";
import type { LoadedLesson } from "../../../../../src/web/app/courses/lessons";
import { LessonChanges } from "../../../../../src/web/app/lesson/lesson-changes";
import { LessonInGuest, type GuestLesson, type LessonGuest } from "../../../../../src/web/app/lesson/lesson-in-guest";
import { openLesson, type LessonInHand } from "../../../../../src/web/app/lesson/open-lesson";
import { PageDrill } from "../../../../../src/web/app/practice/page-drill";
import { newLife, type MachineLife } from "../../../../../src/web/app/session/machine-life";
import { needsOf } from "../../../../../src/web/app/session/machine-needs";
import type { Asked } from "../../../../../src/web/ui/common/question.svelte";
import { parseAddress } from "../../../../../src/web/ui/routes/address";
import type { SandboxState, Stall } from "../../../../../src/web/ui/sandbox";
import { FakeGuestFiles } from "../../../course/workspace/fake-guest-files";
import { FakePoints } from "../../../machine/emulator/fake-checkpoints";

export class FakeVm {
    readonly files = new FakeGuestFiles();
    readonly containers = new Set<string>();

    copy(): FakeVm {
        const copy = new FakeVm();
        for (const [path, bytes] of this.files.contents) copy.files.contents.set(path, bytes);
        for (const [path, mode] of this.files.modes) copy.files.modes.set(path, mode);
        for (const folder of this.files.folders) copy.files.folders.add(folder);
        for (const name of this.containers) copy.containers.add(name);
        return copy;
    }
}

const STARTING: SandboxState = { kind: "starting", stage: "emulator", loaded: 0, total: 0 };

export class FakeSession extends Store<SandboxState> {
    readonly stall = new Store<Stall | undefined>(undefined);
    readonly inputHold = new InputHold();
    readonly worked = new Signal<{ command: string; running: boolean }>();
    readonly typed = new Signal<{ running: boolean }>();
    readonly changed = new Signal<void>();
    readonly renewed = new Signal<void>();
    vm = new FakeVm();
    readonly #lesson: LessonInGuest;

    constructor(
        private readonly browser: FakeBrowser,
        lesson: GuestLesson,
        public needs: MachineNeeds,
    ) {
        super(STARTING);
        this.#lesson = new LessonInGuest(lesson);
    }

    async start(vm: FakeVm, started: Promise<void>): Promise<void> {
        this.vm = vm;
        await started;
        if (vm !== this.vm) return;
        const guest = { agent: { files: vm.files }, docker: {}, events: new Feed(1) } as unknown as LessonGuest;
        await this.#lesson.join(guest, newLife());
        if (vm === this.vm) this.set({ kind: "ready", docker: true, fallback: undefined });
    }

    restart(needs = this.needs): Promise<void> {
        this.needs = needs;
        this.renewed.emit();
        this.#lesson.leave();
        this.set(STARTING);
        return this.start(new FakeVm(), this.browser.gate());
    }

    change(lesson: GuestLesson): Promise<void> {
        return this.#lesson.change(lesson);
    }

    run(container: string): void {
        const command = `docker run -d --name ${container} nginx`;
        this.worked.emit({ command, running: true });
        this.vm.containers.add(container);
        this.worked.emit({ command, running: false });
    }

    busy = async (): Promise<boolean> => false;

    async keep(label: PointLabel, page: (life: MachineLife) => string): Promise<KeptPoint> {
        const { vm, browser } = this;
        const pass = async (): Promise<void> => {
            await browser.gate();
            if (vm !== this.vm) throw new DrydockError("vm.stopped", "The machine has stopped.", "");
        };
        await pass();
        const [text, copy] = [page(newLife()), vm.copy()];
        await pass();
        if (browser.isFull) throw new DrydockError("point.no-room", "There is no room.", "");
        const point = browser.points.add(label, text, { at: Date.now() });
        browser.savedVms.set(point.id, copy);
        return point;
    }
}

export interface FakePage {
    changes: LessonChanges;
    session: FakeSession;
    keeper: MachineKeeper;
    drill: PageDrill | undefined;
    stop: Stop;
}

const noTranscripts = { load: async () => [], add: async () => undefined };

export class FakeBrowser {
    readonly points = new FakePoints();
    readonly savedVms = new Map<string, FakeVm>();
    /** Codes of the problems that pages have reported. */
    readonly problems: string[] = [];
    /** Checkpoints fail. */
    isFull = false;
    hash = "";
    /** undefined: it is loading, or shows no lesson. */
    page: FakePage | undefined;
    /** The student's answer to the page. */
    onQuestion: (question: Asked) => boolean = () => true;
    /** Called before a page ends. `isPrompted`: the browser has asked whether to leave. */
    onUnload: (isPrompted: boolean) => void = () => undefined;
    readonly #storage = createMemoryStorage();
    #waiting: (() => void)[] = [];
    #wantsReload = false;

    constructor(private readonly lessons: readonly Lesson[]) {}

    gate(): Promise<void> {
        return new Promise(resolve => this.#waiting.push(resolve));
    }

    /** Lets that many of the waiting operations pass, oldest first. */
    async pass(count = Infinity): Promise<void> {
        for (let passed = 0; ; passed++) {
            await vi.advanceTimersByTimeAsync(0); // until all that can run has reached a gate
            if (this.#wantsReload) this.reload();
            if (passed === count || this.#waiting.length === 0) return;
            this.#waiting.shift()!();
        }
    }

    go(hash: string): void {
        this.hash = hash;
        if (this.page) void this.page.changes.follow();
        else this.reload();
    }

    /** The student confirms the browser's prompt, if there is one. */
    reload(): void {
        this.onUnload(!dispatchEvent(new Event("beforeunload", { cancelable: true })));
        this.close();
        const lesson = parseAddress(this.hash)?.lesson;
        if (lesson !== undefined) void this.#load(lesson);
    }

    /** What the page was waiting for never happens. */
    close(): void {
        this.page?.stop();
        this.page = undefined;
        this.#waiting = [];
        this.#wantsReload = false;
        vi.clearAllTimers();
    }

    readonly #openPoints = async (): Promise<KeptPoints> => (await this.gate(), this.points);

    readonly #tell = ({ code }: DrydockError): void => void this.problems.push(code);

    async #loadLesson(id: string): Promise<LoadedLesson> {
        await this.gate();
        const lesson = this.lessons.find(one => one.id === id)!;
        return { lesson, part: undefined, previous: undefined, next: undefined };
    }

    async #load(id: string): Promise<void> {
        const [openPoints, tell] = [this.#openPoints, this.#tell];
        const loaded = await this.#loadLesson(id);
        const history = { all: async () => [], merge: async () => undefined as never };
        const drill = loaded.lesson.drill
            ? await PageDrill.open(loaded.lesson, { storage: this.#storage, openPoints, tell, history })
            : undefined;
        const open = (lesson: LoadedLesson): Promise<LessonInHand> =>
            openLesson(lesson, drill?.storage ?? this.#storage, {}, tell, noTranscripts);
        const present = await open(loaded);
        const last = await resumePoint(loaded.lesson, openPoints);
        const point = last && drill?.resumes(last) !== false ? last : undefined;
        const memory = point && (await pageMemoryOf(point, openPoints, tell));
        const session = new FakeSession(this, present, needsOf(loaded.lesson));
        const keeper = new MachineKeeper({
            session,
            points: openPoints,
            present: () => this.page?.changes.present ?? present,
            terminals: () => [],
            from: point,
            onProblem: tell,
        });
        keeper.follow(present);
        const ignore = (): undefined => undefined;
        const hash = (): string => this.hash;
        const changes = new LessonChanges({
            lessons: { load: id => this.#loadLesson(id) },
            tabs: { claim: () => this.gate(), show: ignore },
            open,
            workbench: {
                showStartPage: ignore,
                change: ignore,
                openStep: ignore,
                saveOrStay: async () => undefined,
                notices: { say: ignore, problem: text => void this.problems.push(text) },
                question: { ask: async question => (await this.gate(), this.onQuestion(question)) },
                editor: { saveAll: async () => undefined },
                terminals: { restartAll: ignore },
            },
            session,
            keeper,
            openPoints,
            drill,
            address: {
                get hash() {
                    return hash();
                },
                replace: now => void (this.hash = now),
                reload: () => void (this.#wantsReload = true),
            },
            present,
            first: id,
        });
        this.page = { changes, session, keeper, drill, stop: keeper.start() };
        drill?.attach({ engine: present.engine, keeper, reload: () => changes.repeat() });
        const machine = { state: { kind: "running", from: point ? "point" : "snapshot" }, checkpoints: {} } as Machine;
        const { started } = recalled({ machine, started: this.gate(), point }, present, memory, tell);
        await session.start(point ? this.savedVms.get(point.id)!.copy() : new FakeVm(), started);
    }
}
