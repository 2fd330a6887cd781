import { tick } from "svelte";
import { language } from "./translation/language.svelte";
import { Lifetime, type Stop } from "../../shared/async/lifetime";
import { msg, sentences } from "../../shared/i18n/message";
import { t, translate } from "../../shared/i18n/translate";
import { passedLines } from "../../course/runner/lost-work";
import type { Transcript } from "../../course/runner/transcript";
import type { Listing, SaveState } from "../../course/workspace/workspace";
import { hostsOf } from "../../course/format/cluster-setup/cluster";
import type { Step } from "../../course/format/lesson";
import { courseOf, inCourse, isExamLesson, isPlayground } from "../../course/format/lesson-address";
import type { CourseIndex, LessonName } from "../../course/format/packaging/packed-course";
import { ClusterView } from "./cluster/cluster-view.svelte";
import { copyText } from "./common/clipboard";
import { explain } from "./common/explain";
import { Question } from "./common/question.svelte";
import { Notices, type NoticeAction } from "./common/notices.svelte";
import type { Settings } from "./common/settings.svelte";
import { Watched } from "./common/watched.svelte";
import { Desks, type Desk } from "./desks.svelte";
import { Code } from "./editor/code.svelte";
import type { Editor } from "./editor/editor.svelte";
import { Transfer } from "./editor/transfer/transfer.svelte";
import { applySolution, runOptionsOf, type ApplyOptions, type SolutionHands } from "./lesson/apply-solution";
import { placedLines } from "./lesson/placed-lines";
import { KeptView } from "./checkpoints/checkpoints-view.svelte";
import type { LessonView } from "./lesson/lesson-view.svelte";
import { Arrival } from "./lesson/arrival";
import { openLaptopTab } from "./lesson/webcontainer-tab";
import type { ProseActions } from "./lesson/prose";
import { saveHandout } from "./lesson/save-handout";
import { tellImages } from "./network/image-notices";
import { LabView } from "./inspector/inspector-view.svelte";
import { NetworkView } from "./network/network-view.svelte";
import { MachineWatch } from "./machine-watch";
import { Panes, type PaneName } from "./panes.svelte";
import { parseIngressTarget, parseLinkTarget, parseTarget, PreviewView } from "./preview/preview-view.svelte";
import { somePaths } from "./editor/text";
import type { OpenLesson } from "./open-lesson";
import type { Sandbox } from "./sandbox";
import {
    offerMoreMemory,
    reportFullStorage,
    reportOutdatedVm,
    reportUnknownInstructions,
    tellEngineEnd,
    tellFallback,
    tellNotStored,
} from "./status/troubles";
import { TranscriptView } from "./transcript/transcript-view.svelte";
import { placeOfTerminal } from "./terminal/places";
import type { RecalledTerminal } from "./terminal/terminal-tab.svelte";
import { Terminals } from "./terminal/terminals.svelte";
import type { CourseMenu, WorkbenchOptions } from "./workbench-options";

/** The state of the whole interface. Components get it from their context. */
export class Workbench {
    readonly settings: Settings;
    readonly notices: Notices;
    readonly code: Code;
    readonly machine: MachineWatch;
    readonly terminals: Terminals;
    readonly preview: PreviewView;
    readonly network: NetworkView;
    readonly cluster: ClusterView;
    readonly lab: LabView;
    readonly panes: Panes;
    readonly proseActions: ProseActions;
    readonly transcript = new TranscriptView(
        () => this.#desk.opened,
        text => this.#copy(text),
    );
    /** What waits for the student's yes, such as giving up the machine for another one. */
    readonly question = new Question();
    readonly transfer: Transfer;
    readonly kept: KeptView | undefined;
    readonly #keptTerminals: readonly RecalledTerminal[];
    readonly #pictureOf: WorkbenchOptions["picture"];
    helpShown = $state(false);
    memoryShown = $state(false);
    shareShown = $state(false);
    readonly startPage: WorkbenchOptions["startPage"];
    readonly drill: WorkbenchOptions["drill"];
    readonly testProject: WorkbenchOptions["testProject"];
    readonly author: WorkbenchOptions["author"];
    #startShown = $state(false);
    /** Id of the step that the student came to last. */
    #reached: string | undefined;
    readonly #arrival = new Arrival(focus => {
        if (this.playground && focus) this.terminals.active?.focus();
        return this.playground;
    });
    readonly #sandbox: Sandbox;
    readonly #navigate: WorkbenchOptions["navigate"];
    readonly #course: CourseMenu;
    readonly #index: Watched<CourseIndex | undefined>;
    readonly #finished: Watched<ReadonlySet<string>>;
    readonly #desks: Desks;
    readonly #lifetime = new Lifetime();
    /** Aborts when the student leaves the lesson. */
    #visit = new AbortController();

    constructor(options: WorkbenchOptions) {
        const { lesson, course, sandbox, settings, navigate, notices } = options;
        this.settings = settings;
        this.notices = notices ?? new Notices();
        this.#pictureOf = options.picture;
        this.startPage = options.startPage;
        this.drill = options.drill;
        this.testProject = options.testProject;
        this.author = options.author;
        this.#sandbox = sandbox;
        this.#navigate = navigate;
        this.#course = course;
        this.#index = new Watched(course.index);
        this.#finished = new Watched(course.finished);
        this.machine = new MachineWatch(sandbox, options.placement);
        this.lab = new LabView(sandbox.lab);
        const onShown = () => this.panes.show("editor");
        this.#desks = new Desks({ sandbox, notices: this.notices, question: this.question, onShown }, lesson);
        this.panes = new Panes(this.lab, () => this.playground);
        this.#openPanes();
        this.code = new Code(() => this.editor, this.notices);
        this.transfer = new Transfer(sandbox, () => {
            const { editor, notices, question } = this;
            return { workspace: this.#desk.opened.workspace, editor, notices, question };
        });
        this.terminals = new Terminals({
            sandbox,
            settings,
            notices: this.notices,
            cluster: () => this.lesson.lesson.cluster,
            saveFiles: () => (this.editor.open.some(({ dirty }) => dirty) ? this.editor.saveAll() : undefined),
            onLink: address => this.#follow(address),
            onCopy: text => void this.#copy(text),
            makeScreen: options.makeScreen,
        });
        this.kept = options.kept && new KeptView(options.kept, this.notices, this.question);
        this.#keptTerminals = options.terminals ?? [];
        this.preview = new PreviewView(sandbox, () => this.panes.reveal("preview"));
        this.network = new NetworkView(sandbox.network);
        this.cluster = new ClusterView(sandbox.cluster, this.notices);
        this.proseActions = {
            run: (command, options) =>
                void this.run(command, options).then(() => {
                    // after 20 lines, xterm.js announces no output until it gets a key or loses the focus
                    if (settings.screenReader) void this.focusPane("terminal");
                }),
            placeOf: terminal => placeOfTerminal(this.lesson.lesson.cluster, terminal),
            runInBrowser: options.webContainers === false ? undefined : command => void this.#runInBrowser(command),
            save: (path, text) => void this.editor.propose(path, text),
            copy: text => this.#copy(text),
            openFile: (path, line) => void this.editor.show(path, { line }),
            openPort: (port, path, on) => this.preview.open(port, path, on),
            openInspector: (view, image) => {
                this.lab.show(view, image);
                void this.focusPane("lab");
            },
            openLesson: (lesson, step) => this.openLesson(inCourse(courseOf(this.lesson.lesson.id), lesson), step),
            openStep: step => this.openStep(step),
            saveHandout: (address, name) =>
                void saveHandout(address, name).catch((thrown: unknown) => explain(this.notices, thrown)),
        };
    }

    get #desk(): Desk {
        return this.#desks.current;
    }

    get lesson(): LessonView {
        return this.#desk.lesson;
    }

    get editor(): Editor {
        return this.#desk.editor;
    }

    /** The student works without a lesson. */
    get playground(): boolean {
        return isPlayground(this.lesson.lesson.id);
    }

    /** Work that is marked as the student's own cannot be shared as a link. */
    get canShare(): boolean {
        const { id, challenge } = this.lesson.lesson;
        return this.startPage !== undefined && !challenge && !isExamLesson(id);
    }

    /** The workspace, with what has been typed in the editor. */
    async listFiles(): Promise<Listing> {
        await this.editor.saveAll();
        return this.#desk.opened.workspace.list();
    }

    readonly exec: Sandbox["exec"] = (argv, options) => this.#sandbox.exec(argv, options);

    /** The part of the course that the lesson is in. */
    get part(): LessonName | undefined {
        return this.#named(this.#desk.opened.part);
    }

    /** undefined until it has been loaded. */
    get course(): CourseIndex | undefined {
        return this.#index.state;
    }

    /** Whether a lesson of the course is finished. */
    isFinished(lesson: string): boolean {
        return this.#desks.isFinished(lesson) ?? this.#finished.state.has(lesson);
    }

    get saved(): SaveState {
        return this.#desk.saved.state;
    }

    /** Pictures of the lesson that is shown. */
    readonly picture = (path: string): string | undefined => this.#pictureOf?.(this.lesson.lesson.id, path);

    #openPanes(): void {
        this.#reached = undefined;
        this.panes.open(this.lesson.lesson, this.playground || this.editor.entries.length > 0);
        this.panes.showFirst();
    }

    /** The commands that end in a terminal while this lesson is open. */
    get commands(): Transcript["commands"] {
        return this.#desk.opened.transcript.commands;
    }

    get previousLesson(): LessonName | undefined {
        return this.#named(this.#desk.opened.previous);
    }

    get nextLesson(): LessonName | undefined {
        return this.#named(this.#desk.opened.next);
    }

    #named(name: LessonName | undefined): LessonName | undefined {
        return name && { ...name, title: this.lesson.translate(name.title) };
    }

    /** Opens the first terminal and the first file. Then, after the first paint, loads the editor's code. `step`: the step to begin with; `focus`: the student has just chosen the lesson. */
    start(step?: string, focus = false): Stop {
        this.#arrive(step, focus);
        language.authored = text => this.lesson.translate(text);
        this.#lifetime.add(tellFallback(this.#sandbox, this.notices, () => this.#offerPassedSteps()));
        this.#lifetime.add(tellEngineEnd(this.#sandbox, this.notices));
        this.#lifetime.add(reportUnknownInstructions(this.#sandbox, this.notices));
        this.#lifetime.add(reportOutdatedVm(this.#sandbox.network, this.notices, () => void this.confirmRestart()));
        const checkpoints = {
            get label(): string {
                return t("Checkpoints");
            },
            run: () => void this.kept?.open(),
        };
        this.#lifetime.add(reportFullStorage(this.#sandbox, this.notices, checkpoints));
        const choose = (): void => void (this.memoryShown = true);
        this.#lifetime.add(
            offerMoreMemory(this.#sandbox, this.notices, () => (this.canChooseMemory ? choose : undefined)),
        );
        this.#lifetime.add(tellImages(this.#sandbox.network, this.notices));
        this.terminals.recall(this.#keptTerminals);
        const flush = () => void this.saveAll();
        // a hidden page may never be shown again, and a closing page has little time
        for (const event of ["pagehide", "visibilitychange"]) {
            addEventListener(event, flush, { capture: true });
            this.#lifetime.add(() => removeEventListener(event, flush, { capture: true }));
        }
        return this.#lifetime.end;
    }

    /** Replaces the current lesson with another. Terminals and network stay. */
    change(opened: OpenLesson, step?: string, focus = true): void {
        this.#visit.abort();
        this.#visit = new AbortController();
        this.shareShown = false;
        this.#desks.go(opened);
        this.#openPanes();
        this.preview.close();
        this.#arrive(step, focus);
    }

    /** As `Desks.saveAll`. */
    saveAll(): Promise<unknown> {
        return this.#desks.saveAll();
    }

    /** As `Desks.saveOrStay`. */
    saveOrStay(): Promise<void> {
        return this.#desks.saveOrStay();
    }

    #arrive(step: string | undefined, focus: boolean): void {
        const { lesson, editor } = this;
        this.#sandbox.network.lessonWantsStandIns(lesson.lesson.requires.standIns, this.playground);
        if (!this.#desk.begun) {
            this.#desk.begun = true;
            this.#lifetime.add(editor.start());
            this.#lifetime.add(tellNotStored(this.#desk.opened.workspace, this.notices));
        }
        const { file } = lesson.lesson.open;
        if (editor.open.length === 0 && file !== undefined && editor.has(file)) void editor.show(file, { quiet: true });
        const named = lesson.lesson.steps.some(one => one.id === step);
        // the current one: back from an earlier visit
        const wanted = named ? step : lesson.passed > 0 ? lesson.current?.id : undefined;
        if (wanted !== undefined && wanted !== lesson.current?.id) lesson.choose(wanted);
        if (wanted !== undefined || focus) this.#arrival.at({ step: wanted, focus });
    }

    /** One of the pages outside the lessons is shown over this one, which stays as it is. */
    get startShown(): boolean {
        return this.#startShown;
    }

    showStartPage(shown: boolean): void {
        if (shown === this.#startShown) return;
        this.#startShown = shown;
        if (!shown) this.focusLesson();
    }

    /** Focuses the lesson's heading, as soon as it is on show; in the playground, the terminal. */
    focusLesson(): void {
        this.#arrival.at({ step: undefined, focus: true });
    }

    /** The lesson's headings may be there now. */
    lessonShown(): void {
        this.#arrival.shown();
    }

    /** The lesson's pane is built anew when a phone is turned, and would begin at the top. */
    returnToStep(): void {
        this.#arrival.returnTo(this.lesson.current?.id);
    }

    /** Call it when the lesson menu is opened. */
    async loadCourse(): Promise<void> {
        try {
            await this.#course.load();
        } catch (thrown) {
            explain(this.notices, thrown);
        }
    }

    async focusPane(pane: PaneName): Promise<void> {
        this.panes.reveal(pane);
        await tick();
        if (pane === "terminal") this.terminals.active?.focus();
        else if (pane === "editor" && this.editor.active && this.code.surface) this.code.surface.focus();
        else {
            const element = document.getElementById(`pane-${pane}`);
            if (pane === "lesson") this.panes.lessonFocus?.focus();
            if (pane !== "lesson" || !element?.contains(document.activeElement)) element?.focus();
        }
    }

    /** Types a command in a terminal, as a click on "Run" does. */
    async run(command: string, options: { terminal?: number; interrupt?: boolean } = {}): Promise<void> {
        this.panes.show("terminal");
        await this.editor.saveAll();
        await this.terminals.run(command, options);
        if (this.machine.state.kind === "starting")
            this.notices.say(t("The machine is still starting. The command will run as soon as it is ready."));
        else if (this.machine.state.kind === "failed")
            this.notices.problem(t("The machine is not running."), t("Restart it, and the command will run."), {
                label: t("Restart"),
                run: () => void this.restartMachine(),
            });
    }

    async #runInBrowser(command: string): Promise<void> {
        const { workspace } = this.#desk.opened;
        const files = async () => {
            await this.saveAll();
            return workspace.contents();
        };
        const opened = await openLaptopTab(command, { files, question: this.question, notices: this.notices });
        if (opened) this.#lifetime.add(opened);
    }

    /** Unfolds a step and focuses its heading. */
    openStep(step: string): void {
        if (step !== this.lesson.current?.id) this.lesson.choose(step);
        this.#arrival.at({ step, focus: true });
    }

    /** Opens what the step wants to show, once each time that the student comes to it. */
    reachStep({ id, open }: Step): void {
        if (id === this.#reached) return;
        this.#reached = id;
        if (open === undefined) return;
        const isPane = open === "cluster" || open === "preview";
        if (!isPane) this.lab.show(open);
        this.panes.showBeside(isPane ? open : "lab");
    }

    /** Does a step's solution; see `applySolution`. */
    applySolution(step: Step, options: ApplyOptions): Promise<string | undefined> {
        const { editor, lesson, commands } = this;
        const hands: SolutionHands = {
            save: (path, text) => editor.offer(path, text, t("The solution's {path}", { path })),
            run: async (command, signal, where) => {
                await this.run(command, where);
                await commands.next(signal);
            },
            answer: (question, text) => lesson.answer(question, text),
        };
        return applySolution(lesson.lesson, step, hands, options);
    }

    /** For a machine that has nothing of what the student did. */
    #offerPassedSteps(): NoticeAction | undefined {
        const lines = passedLines(this.#desk.opened.engine.state);
        if (lines.length === 0) return undefined;
        return { label: t("Redo the passed steps"), run: () => void this.runAgain(lines) };
    }

    /** Types lines of the lesson's solution, each on its host. */
    async runAgain(lines: readonly string[]): Promise<void> {
        const { lesson } = this.lesson;
        const { signal } = this.#visit;
        try {
            for (const placed of placedLines(lesson, lines)) {
                await this.run(placed.line, runOptionsOf(placed));
                // a terminal's queue keeps the order only within that terminal
                if (hostsOf(lesson.cluster).length > 0) await this.commands.next(signal);
            }
        } catch (thrown) {
            explain(this.notices, thrown);
        }
    }

    openLesson(lesson: string, step?: string): void {
        void this.editor.saveAll().then(() => this.#navigate(lesson, step));
    }

    async checkCurrent(): Promise<void> {
        const { current } = this.lesson;
        if (this.lesson.lesson.project)
            await (await import("./project/project-view.svelte")).projectViewOf(this).runAll();
        else if (current) await this.lesson.check(current);
    }

    /** A cluster's prebuilt checkpoint fits only its own size. */
    get canChooseMemory(): boolean {
        return this.#sandbox.resize !== undefined && !this.machine.native && !this.lesson.lesson.cluster;
    }

    /** In sentences. */
    get keptOnRestart(): string {
        const unsaved = this.editor.entries.filter(({ kept }) => !kept).map(({ path }) => path);
        const lost =
            unsaved.length > 0 &&
            msg("These files exist only in the machine, and are lost: {paths}.", { paths: somePaths(unsaved) });
        return translate(sentences(msg("Your workspace's files and your progress stay."), lost));
    }

    /** Says what a fresh machine lacks, and starts one if the student agrees. */
    async confirmRestart(): Promise<void> {
        const sure = await this.question.ask({
            title: t("Restart the machine?"),
            text: translate(
                sentences(
                    msg("The fresh machine has none of your containers, images, volumes and symbolic links."),
                    this.keptOnRestart,
                ),
            ),
            yes: t("Restart"),
            no: t("Cancel"),
            danger: true,
        });
        if (sure) await this.restartMachine();
    }

    /** `memory`: another size, in MB. */
    async restartMachine(memory?: number): Promise<void> {
        try {
            await this.editor.saveAll();
            const restarted = memory === undefined ? this.#sandbox.restart() : this.#sandbox.resize?.(memory);
            this.terminals.restartAll();
            await restarted;
        } catch (thrown) {
            explain(this.notices, thrown);
        }
    }

    /** As `TrashView.reset`. */
    async resetFiles(starterOnly = false): Promise<boolean> {
        const done = this.playground
            ? t("All files have been removed.")
            : t("The lesson's starter files have been restored.");
        return (await this.editor.trash?.reset(done, starterOnly)) ?? false;
    }

    async startOver(): Promise<void> {
        if (!(await this.resetFiles(true))) return;
        if (!this.playground) await this.lesson.reset({ quietly: true });
        await this.restartMachine();
    }

    /** Resolves to true if the text is on the clipboard. */
    async #copy(text: string): Promise<boolean> {
        try {
            await copyText(text);
            return true;
        } catch (thrown) {
            explain(this.notices, thrown);
            return false;
        }
    }

    /** A link in a terminal: one of the machine's own addresses opens in the preview, any other in a new tab. */
    #follow(address: string): void {
        const target =
            parseIngressTarget(address, this.preview.ports) ??
            parseLinkTarget(address) ??
            parseTarget(address, undefined);
        if (target) this.preview.open(target.port, target.path);
        else if (/^https?:/i.test(address)) window.open(address, "_blank", "noopener,noreferrer");
    }
}
