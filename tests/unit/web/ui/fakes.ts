/**
 * In-memory parts for the interface's tests: they implement our seams; the workspace and the engine are the real ones.
 */
import type { ShellEvent, ShellMemory, ShellState } from "../../../../src/machine/agent/shell";
import { InputHold } from "../../../../src/web/app/checkpoints/input-hold";
import { encodeText, type Bytes } from "../../../../src/shared/bytes/bytes";
import { Signal, Store } from "../../../../src/shared/state/store";
import type { ContainerDetails } from "../../../../src/machine/docker/docker";
import type { Place } from "../../../../src/shared/domain/hosts";
import type { Cluster, ClusterState } from "../../../../src/sandbox/cluster-state/cluster";
import type { FaultChange } from "../../../../src/sandbox/network-faults/faults";
import { LessonScenes, type Scenes } from "../../../../src/course/runner/lesson-setups";
import { Transcript } from "../../../../src/course/runner/transcript";
import type { KeptTranscripts } from "../../../../src/shared/storage/saved-transcripts";
import type { CheckStep, Engine } from "../../../../src/course/runner/runner";
import { createEngine } from "../../../../src/course/runner/lesson-runner";
import { createWorkspace } from "../../../../src/course/workspace/create-workspace";
import { KeptValues } from "../../../../src/shared/storage/saved-values";
import { createMemoryStorage } from "../../../../src/shared/storage/memory";
import type { Workspace } from "../../../../src/course/workspace/workspace";
import { treeOf } from "../../../../src/course/format/file-tree";
import type { Lesson, Step } from "../../../../src/course/format/lesson";
import { PLAYGROUND } from "../../../../src/course/format/lesson-address";
import type { CourseIndex, LessonName } from "../../../../src/course/format/packaging/packed-course";
import type { PreviewBridge, PreviewLocation } from "../../../../src/sandbox/preview/bridge";
import { Settings } from "../../../../src/web/ui/common/settings.svelte";
import type { LayerChange } from "../../../../src/machine/agent/agent";
import type { Calls, CallsState } from "../../../../src/sandbox/inspector/calls";
import { noObjects } from "../../../../src/sandbox/inspector/kubernetes/objects";
import type { Lab } from "../../../../src/sandbox/inspector/inspector";
import type { Images, ImagesState, ImageStep, Layer, LayeredImage } from "../../../../src/sandbox/inspector/layers";
import { nothing } from "../../../../src/sandbox/inspector/inventory";
import type { Exchange } from "../../../../src/sandbox/internet/traffic";
import type { GuestUsage, PublishedPort } from "../../../../src/machine/guest/guest-watch";
import type { OpenLesson } from "../../../../src/web/ui/open-lesson";
import type {
    Network,
    Sandbox,
    SandboxState,
    Stall,
    StandInState,
    TerminalShell,
} from "../../../../src/web/ui/sandbox";
import type { ScreenOptions } from "../../../../src/web/ui/terminal/screen";
import type { MakeScreen, TerminalScreen } from "../../../../src/web/ui/terminal/terminal-tab.svelte";
import { Workbench } from "../../../../src/web/ui/workbench.svelte";
import type { WorkbenchOptions } from "../../../../src/web/ui/workbench-options";

export class FakeShell implements TerminalShell {
    readonly state = new Store<ShellState>({ kind: "prompt" });
    readonly events = new Signal<ShellEvent>();
    readonly typed: string[] = [];
    readonly output: ReadableStream<Bytes>;
    readonly exit: Promise<number>;
    #end!: (code: number) => void;
    #controller!: ReadableStreamDefaultController<Bytes>;

    constructor() {
        this.exit = new Promise(resolve => (this.#end = resolve));
        this.output = new ReadableStream({ start: controller => void (this.#controller = controller) });
    }

    async write(data: string | Uint8Array): Promise<void> {
        this.typed.push(String(data));
    }

    resize(): void {}

    close(): void {
        this.closed = true;
    }

    get memory(): ShellMemory {
        return { nonce: "fake", seen: this.sent, state: this.state.state, started: false, endsAreSigned: true };
    }

    /** Bytes. */
    sent = 0;

    print(text: string): void {
        const bytes = encodeText(text);
        this.sent += bytes.byteLength;
        this.#controller.enqueue(bytes);
    }

    closed = false;

    /** Ends the stream to the page with an error. */
    breakOff(reason: Error): void {
        this.state.set({ kind: "ended", code: undefined });
        this.#controller.error(reason);
    }

    end(code: number): void {
        this.state.set({ kind: "ended", code });
        this.#controller.close();
        this.#end(code);
    }
}

export class FakePreview implements PreviewBridge {
    readonly ready = Promise.resolve();
    readonly mode = "worker";
    readonly location = new Store<PreviewLocation | undefined>(undefined);
    readonly loading = new Store(false);
    readonly opened: string[] = [];

    attach = () => () => undefined;
    open = (port: number, path = "/") => void this.opened.push(`${port}${path}`);
    url = (port: number) => `http://preview.example/${port}`;
    reload = () => void this.opened.push("again");
    go = () => undefined;
    close = () => undefined;
}

export class FakeNetwork implements Network {
    readonly exchanges = new Store<readonly Exchange[]>([]);
    readonly online = new Store(false);

    clear = () => this.exchanges.set([]);
    setOnline = (on: boolean) => this.online.set(on);

    readonly standIns = new Store<StandInState>("off");
    setStandIns = (on: boolean) => this.standIns.set(on ? "student" : "off");
    lessonWantsStandIns = (on: boolean, byDefault = false) => {
        if (on || this.standIns.state === "lesson") this.standIns.set(on ? "lesson" : "off");
        if (!on && byDefault) this.standIns.set("student");
    };
}

export class FakeCluster extends Store<ClusterState> implements Cluster {
    readonly made: FaultChange[] = [];
    readonly previewOn = new Store<Place>("node1");

    constructor() {
        super({
            faults: undefined,
            problem: undefined,
            stores: [],
            ring: undefined,
            brokers: [],
            masters: [],
            systems: new Map(),
            roles: [],
            swarm: undefined,
        });
    }

    commands = (change: FaultChange) => [`do ${change.kind}`];
    make = async (change: FaultChange) => void this.made.push(change);
}

class FakeImages extends Store<ImagesState> implements Images {
    /** By the image's id. */
    readonly taken = new Map<string, readonly ImageStep[]>();
    /** By the layer's folder. */
    readonly files = new Map<string, readonly LayerChange[]>();

    steps({ id }: LayeredImage): Promise<readonly ImageStep[]> {
        return Promise.resolve(this.taken.get(id) ?? []);
    }

    changes({ folder }: Layer): Promise<readonly LayerChange[]> {
        return Promise.resolve(this.files.get(folder) ?? []);
    }
}

class FakeCalls extends Store<CallsState> implements Calls {
    clear(): void {
        this.set({ ...this.state, calls: [] });
    }
}

/** What a test says the engine holds. */
export class FakeLab implements Lab {
    readonly inventory = new Store(nothing);
    readonly images = new FakeImages({ known: true, problem: undefined, images: [] });
    readonly calls = new FakeCalls({ recording: true, problem: undefined, calls: [], missed: 0 });
    readonly kubernetes = new Store(noObjects);
    details = new Map<string, ContainerDetails>();
    printed = "";

    inspect = async (container: string) => this.details.get(container);
    log = async () => this.printed;
    openApi = async () => undefined;
}

export class FakeSandbox extends Store<SandboxState> implements Sandbox {
    readonly preview = new FakePreview();
    readonly network = new FakeNetwork();
    readonly cluster = new FakeCluster();
    readonly lab = new FakeLab();
    readonly ports = new Store<readonly PublishedPort[]>([]);
    readonly usage = new Store<GuestUsage | undefined>(undefined);
    readonly warmUp = new Store<"idle" | "running" | "done">("idle");
    readonly stall = new Store<Stall | undefined>(undefined);
    readonly inputHold = new InputHold();
    readonly shells: FakeShell[] = [];
    restarts = 0;
    /** Numbers of terminals that the machine was kept with. */
    readonly waiting = new Set<number>();

    constructor(state: SandboxState = { kind: "ready", docker: true, fallback: undefined }) {
        super(state);
    }

    async openShell({ signal }: { signal?: AbortSignal }): Promise<TerminalShell> {
        while (this.state.kind !== "ready")
            await new Promise<void>((resolve, reject) => {
                const stop = this.subscribe(() => (stop(), resolve()));
                signal?.addEventListener("abort", () => (stop(), reject(signal.reason as Error)));
            });
        const shell = new FakeShell();
        this.shells.push(shell);
        return shell;
    }

    async resumeShell(
        options: { terminal: number; signal?: AbortSignal },
        memory: ShellMemory,
    ): Promise<TerminalShell | undefined> {
        if (!this.waiting.has(options.terminal)) return undefined;
        const shell = (await this.openShell(options)) as FakeShell;
        shell.state.set(memory.state);
        return shell;
    }

    exec: Sandbox["exec"] = () => Promise.reject(new Error("no program is expected"));

    giveWay: () => Promise<void> = async () => undefined;

    restart = async () => void this.restarts++;
}

/** What a screen received, as text. */
export const shown: string[] = [];

/** Has the word "docker" twice. */
export const makeScreen: MakeScreen = async options =>
    ({
        size: { columns: 80, rows: 24 },
        dark: false,
        screenReader: false,
        mount: () => () => undefined,
        focus: () => undefined,
        fit: () => undefined,
        toEnd: () => void shown.push("(end)"),
        fontSize: 13,
        label: options.label,
        press: key => options.onData(`(${key})`),
        paste: text => options.onData(text),
        text: "",
        find: async (text, way) =>
            options.onFound("docker".startsWith(text) ? { at: way === "up" ? 2 : 1, of: 2 } : { at: 0, of: 0 }),
        endFind: async () => undefined,
        reset: () => void shown.push("(reset)"),
        dispose: () => undefined,
        write: (chunk, parsed) => {
            shown.push(typeof chunk === "string" ? chunk : new TextDecoder().decode(chunk));
            parsed?.();
        },
    }) satisfies TerminalScreen;

export function makeStep(id: string, more: Partial<Step> = {}): Step {
    return {
        id,
        title: `Title of ${id}`,
        goal: `Goal of ${id}.`,
        prose: `Prose of **${id}**.`,
        points: 1,
        mode: "level",
        needs: [],
        expect: [{ kind: "file", spec: {} }],
        questions: [],
        why: {},
        hints: ["vague", "nearer", "exact"],
        solve: [],
        ...more,
    };
}

export function makeLesson(
    steps: Step[],
    start: Record<string, string> = {},
    solution: Record<string, string> = {},
): Lesson {
    return {
        id: "images/flask",
        title: "Flask in a container",
        summary: "A summary.",
        version: 1,
        difficulty: "beginner",
        minutes: 10,
        objectives: ["Build an image"],
        requires: { lessons: [], images: [], standIns: false, memory: 512 },
        open: { panes: ["editor", "terminal", "preview"], file: Object.keys(start)[0] },
        introduction: "Hello.",
        steps,
        start: treeOf(new Map(Object.entries(start))),
        solution: treeOf(new Map(Object.entries(solution))),
    };
}

export const passes: CheckStep = async step =>
    step.expect.map(({ kind }) => ({ kind, describes: "a file", result: { status: "pass", message: "It is there." } }));

export const fails: CheckStep = async step =>
    step.expect.map(({ kind }) => ({
        kind,
        describes: "the file app.py",
        result: {
            status: "fail",
            code: "file.missing",
            message: "There is no `app.py`.",
            expected: "a file `app.py`",
            found: "`App.py`",
            excerpt: "total 1\n<b>App.py</b>",
        },
    }));

/** The lesson after the current one. */
export const otherLesson: LessonName = { id: "images/layers", title: "What is in a layer" };

export function memoryTranscripts(): KeptTranscripts {
    const kept: unknown[] = [];
    return { load: async () => kept, add: async (_lesson, entry) => void kept.push(structuredClone(entry)) };
}

export interface Made {
    workbench: Workbench;
    sandbox: FakeSandbox;
    workspace: Workspace;
    settings: Settings;
    engine: Engine;
    navigated: string[];
    transcript: Transcript;
    /** What `Workbench.change` takes. */
    opened: OpenLesson;
}

export async function makeWorkbench(
    lesson: Lesson,
    options: {
        check?: CheckStep;
        scenes?: Scenes;
        state?: SandboxState;
        picture?: WorkbenchOptions["picture"];
        kept?: WorkbenchOptions["kept"];
        drill?: WorkbenchOptions["drill"];
        terminals?: WorkbenchOptions["terminals"];
        /** Gets what a terminal gives to its screen. */
        onScreen?: (options: ScreenOptions) => void;
    } = {},
): Promise<Made> {
    const storage = createMemoryStorage();
    const workspace = await createWorkspace({ lesson: lesson.id, start: lesson.start, store: storage.workspace });
    const engine = await createEngine({ lesson, progress: storage.progress, check: options.check ?? fails });
    const transcript = new Transcript(lesson.id, memoryTranscripts());
    transcript.follow(engine);
    const sandbox = new FakeSandbox(options.state);
    for (const { number } of options.terminals ?? []) sandbox.waiting.add(number);
    const settings = new Settings(new KeptValues(() => undefined));
    const navigated: string[] = [];
    const index = new Store<CourseIndex | undefined>(undefined);
    const parts = [{ id: "images", title: "Images", summary: "", lessons: [] }];
    const opened: OpenLesson = {
        engine,
        workspace,
        scenes: options.scenes ?? new LessonScenes(lesson),
        transcript,
        part: lesson.id === PLAYGROUND ? undefined : { id: "images", title: "Images" },
        previous: undefined,
        next: otherLesson,
    };
    const workbench = new Workbench({
        lesson: opened,
        drill: options.drill,
        course: {
            index,
            finished: new Store<ReadonlySet<string>>(new Set()),
            load: async () => index.set({ format: 2, parts }),
        },
        sandbox,
        settings,
        navigate: id => navigated.push(id),
        makeScreen: given => {
            options.onScreen?.(given);
            return makeScreen(given);
        },
        ...(options.picture && { picture: options.picture }),
        ...(options.kept && { kept: options.kept }),
        terminals: options.terminals,
    });
    return { workbench, sandbox, workspace, settings, engine, navigated, transcript, opened };
}
