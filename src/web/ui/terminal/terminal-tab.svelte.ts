/** A terminal's tab: its screen, its shell, and what waits to be typed there. */
import type { ShellMemory } from "../../../machine/agent/shell";
import type { Bytes } from "../../../shared/bytes/bytes";
import { Signal } from "../../../shared/state/store";
import { DrydockError, isAbort, textOf } from "../../../shared/errors";
import { secureContext } from "../../../shared/browser/secure-context";
import type { Host } from "../../../shared/domain/hosts";
import { msg } from "../../../shared/i18n/message";
import { t } from "../../../shared/i18n/translate";
import { hostOfTerminal, type LessonCluster } from "../../../course/format/cluster-setup/cluster";
import type { Notices } from "../common/notices.svelte";
import { isEngineStarting } from "../common/engine-start";
import { explain } from "../common/explain";
import { giveWay } from "../common/give-way";
import { reached } from "../common/reached";
import type { Settings } from "../common/settings.svelte";
import { Watched } from "../common/watched.svelte";
import type { Sandbox, SandboxState, TerminalShell } from "../sandbox";
import type { Found } from "./found";
import { withControl, type TouchKey } from "./keys";
import { dimLine, newShell, type NewShell } from "./new-shell";
import { Outbox } from "./outbox.svelte";
import { placeOfTerminal } from "./places";
import { pump } from "./flow-control/pump";
import { remarkOn, type Remark } from "./remark";
import { entered, INTERRUPT, RunQueue, SET_ASIDE } from "./run-queue.svelte";
import type { Screen, ScreenOptions } from "./screen";
import { TypedLine } from "./typed-line";

/** "waiting": for the machine, or for the screen's code. "ended": the shell is gone; Enter opens another. */
export type TerminalPhase = "waiting" | "open" | "ended";

/** What a tab needs from its screen. */
export type TerminalScreen = Pick<
    Screen,
    | "mount"
    | "size"
    | "fit"
    | "write"
    | "text"
    | "focus"
    | "toEnd"
    | "reset"
    | "dispose"
    | "press"
    | "paste"
    | "find"
    | "endFind"
    | "dark"
    | "screenReader"
    | "fontSize"
    | "label"
>;

/** Makes a screen; xterm.js is loaded for the first one. */
export type MakeScreen = (options: ScreenOptions) => Promise<TerminalScreen>;

const makeXtermScreen: MakeScreen = async options => new (await import("./screen")).Screen(options);

/** What all tabs share. */
export interface TerminalParts {
    sandbox: Sandbox;
    settings: Settings;
    notices: Notices;
    /** Of the lesson that is open. */
    cluster(): LessonCluster | undefined;
    /** Resolves when the editor's texts are in the machine. undefined: they are already. */
    saveFiles(): Promise<void> | undefined;
    /** A link in a terminal was followed. */
    onLink(address: string): void;
    /** Text was copied in a terminal. */
    onCopy(text: string): void;
    makeScreen?: MakeScreen;
}

/** A tab as it is kept with the machine. */
export interface TerminalMemory {
    number: number;
    active: boolean;
    /** As `Screen.text`. */
    screen: string;
    /**
     * As of the output that the page had read, and so of the commands that it had counted: output after that is read
     * again on a restore. undefined: the shell had ended, or there was none yet.
     */
    shell?: ShellMemory | undefined;
}

/** A tab of a kept machine that the page continues. */
export interface RecalledTerminal extends TerminalMemory {
    /** The student went back to the moment and not to what they were typing then. */
    emptyPrompt?: boolean;
}

/** For sharing a terminal in a class. "redraw": the screen has changed other than by output. */
export type TerminalActivity =
    | { kind: "output"; data: Bytes | string }
    | { kind: "redraw" }
    | { kind: "input"; data: string; staff?: string | undefined }
    | { kind: "commandStarted"; command: string };

/** Ctrl+U, Ctrl+D: leaves a shell, or another program with a prompt. */
const LEAVE = "\u0015\u0004";

/** Id of the element that says how to leave a terminal by keyboard. */
export const WAY_OUT = "terminal-way-out";

export class TerminalTab {
    readonly activity = new Signal<TerminalActivity>();
    #phase = $state<TerminalPhase>("waiting");
    #screen = $state.raw<TerminalScreen>();
    #shell: TerminalShell | undefined;
    /** What the tab continues, until it knows whether the machine still has that shell. */
    #recalled: RecalledTerminal | undefined;
    #wantsFocus = false;
    #found = $state.raw<Found>();
    /** The next key is typed with Ctrl, for keyboards that lack it. */
    control = $state(false);
    /** The command that runs in the terminal. */
    #holder = $state<string>();
    #lastExit = $state.raw<{ code: number }>();
    #remark = $state.raw<Remark>();
    /** It is said once that the editor shows another folder. */
    #toldFolder = false;
    readonly #line = new TypedLine();
    readonly #queue: RunQueue;
    readonly #outbox: Outbox;
    readonly #inputHold: Watched<boolean>;
    readonly #sandbox: Watched<SandboxState>;
    #end = new AbortController();

    constructor(
        readonly number: number,
        private readonly parts: TerminalParts,
        recalled?: RecalledTerminal,
    ) {
        this.#recalled = recalled;
        this.#queue = new RunQueue(parts, this.#line, data => this.#type(data));
        this.#inputHold = new Watched(parts.sandbox.inputHold);
        this.#sandbox = new Watched(parts.sandbox);
        this.#outbox = new Outbox(parts.sandbox.inputHold, thrown => {
            if (!this.#end.signal.aborted) explain(parts.notices, thrown);
        });
    }

    /** To be kept with the machine. */
    memory(active: boolean): TerminalMemory {
        const { number } = this;
        if (this.#recalled) return { ...this.#recalled, active };
        return { number, active, screen: this.#screen?.text ?? "", shell: this.#shell?.memory };
    }

    get title(): string {
        return placeOfTerminal(this.parts.cluster(), this.number) ?? this.label;
    }

    /** Names no host: the screen outlasts the lesson and its hosts. */
    get label(): string {
        return t("Terminal {number}", { number: this.number });
    }

    /** undefined: it is on the VM. */
    get host(): Host | undefined {
        return hostOfTerminal(this.parts.cluster(), this.number);
    }

    get phase(): TerminalPhase {
        return this.#phase;
    }

    get screen(): TerminalScreen | undefined {
        return this.#screen;
    }

    /** The command that is running in the terminal, for which the queue has to wait. */
    get holder(): string | undefined {
        return this.#holder;
    }

    /** A new object for each command that has ended. */
    get lastExit(): { code: number } | undefined {
        return this.#lastExit;
    }

    /** What there is to say about the last command. */
    get remark(): Remark | undefined {
        return this.#remark;
    }

    forgetRemark(): void {
        this.#remark = undefined;
    }

    get queued(): readonly string[] {
        return this.#queue.texts;
    }

    /** Whether keys or commands wait for a step's checkpoint. */
    get isHeld(): boolean {
        return this.#inputHold.state && (!this.#outbox.isEmpty || this.queued.length > 0);
    }

    /** Whether a typed command waits for the engine to start. */
    get waitsForEngine(): boolean {
        return !this.#outbox.isEmpty && this.#phase === "open" && isEngineStarting(this.#sandbox.state);
    }

    skipCheckpoint(): void {
        this.parts.sandbox.inputHold.skip();
        this.focus();
    }

    /** What the last search has found. */
    get found(): Found | undefined {
        return this.#found;
    }

    /** Selects the next place with `text`, upwards or downwards, and marks the others. */
    find(text: string, way: "up" | "down"): void {
        this.#screen
            ?.find(text, way)
            .catch((thrown: unknown) =>
                explain(
                    this.parts.notices,
                    new DrydockError(
                        "terminal.no-search",
                        msg("The search could not be loaded."),
                        msg("Check the connection, then try again."),
                        { cause: thrown },
                    ),
                ),
            );
    }

    /** Removes the marks of the search. */
    endFind(): void {
        this.#found = undefined;
        void this.#screen?.endFind();
    }

    /** Types a key that the student's keyboard lacks. */
    press(key: TouchKey): void {
        const { control } = this;
        this.control = false;
        this.#screen?.press(key, control);
    }

    /** Types what is on the clipboard. The browser may ask the student first. */
    async paste(): Promise<void> {
        try {
            const text = await secureContext.clipboard?.readText?.();
            if (text) this.#screen?.paste(text);
        } catch (thrown) {
            explain(
                this.parts.notices,
                new DrydockError(
                    "terminal.no-paste",
                    msg("The browser did not let the page read the clipboard."),
                    msg("Allow it in the settings for this site."),
                    { cause: thrown },
                ),
            );
        }
    }

    /** Loads the screen, opens a shell when there is a machine, and shows its output until it ends. */
    async start(): Promise<void> {
        const { signal } = this.#end;
        try {
            const screen = await this.#makeScreen();
            if (signal.aborted) return;
            const resumed = await this.#resume(screen, signal).finally(() => (this.#recalled = undefined));
            const shell = resumed ?? (await this.#open(screen, signal));
            this.#shell = shell;
            this.#outbox.open(shell);
            if (shell.state.state.kind === "running") this.#holder = shell.state.state.command.trim();
            shell.state.subscribe(state => {
                if (!signal.aborted) this.#holder = state.kind === "running" ? state.command.trim() : undefined;
            });
            shell.events.listen(event => {
                if (signal.aborted) return;
                this.#line.clear();
                if (event.kind === "commandStarted") {
                    this.#remark = undefined;
                    this.activity.emit(event);
                }
                if (event.kind === "commandEnded") {
                    this.#lastExit = event;
                    this.#remark = remarkOn(event, !this.#toldFolder);
                }
                this.#toldFolder ||= this.#remark?.kind === "folder";
            });
            shell.resize(screen.size.columns, screen.size.rows);
            this.#phase = "open";
            void this.#queue.type(shell, signal);
            await pump(shell.output, screen, signal);
            const code = await shell.exit;
            if (signal.aborted) return;
            screen.write(
                dimLine(
                    code === 0
                        ? msg("The shell has exited. Press Enter for a new one.")
                        : msg("The shell has exited with status {code}. Press Enter for a new one.", { code }),
                ),
            );
        } catch (thrown) {
            if (signal.aborted || isAbort(thrown)) return;
            this.#screen?.write(
                dimLine(
                    this.#shell
                        ? msg("The connection to the shell was lost: {reason} Press Enter for a new shell.", {
                              reason: textOf(thrown),
                          })
                        : msg("No shell could be opened: {reason} Press Enter for a new shell.", {
                              reason: textOf(thrown),
                          }),
                ),
            );
        }
        this.#shell = undefined;
        this.#outbox.close();
        this.#phase = "ended";
    }

    #open(screen: TerminalScreen, signal: AbortSignal): Promise<TerminalShell> {
        return this.parts.sandbox.openShell({ terminal: this.number, ...screen.size, signal });
    }

    /** Shows what was kept, and goes on with its shell if the machine has it. */
    async #resume(screen: TerminalScreen, signal: AbortSignal): Promise<TerminalShell | undefined> {
        const recalled = this.#recalled;
        if (!recalled) return undefined;
        screen.write(recalled.screen);
        if (!recalled.shell) {
            if (recalled.screen !== "") screen.write(newShell("ended"));
            return undefined;
        }
        this.#outbox.expect();
        const options = { terminal: this.number, ...screen.size, signal };
        const shell = await this.parts.sandbox.resumeShell(options, recalled.shell);
        if (!shell) screen.write(newShell("lost"));
        else if (shell.state.state.kind === "prompt") {
            if (recalled.emptyPrompt) this.#outbox.sendFirst(SET_ASIDE);
            else this.#line.resume();
        }
        return shell;
    }

    /** Types a command and Enter as soon as there is a prompt. */
    async run(text: string, options: { interrupt?: boolean } = {}): Promise<void> {
        this.#queue.add({ text, interrupt: options.interrupt ?? false });
        if (this.#phase === "ended") this.restart("ended");
        else if (this.#shell) await this.#queue.type(this.#shell, this.#end.signal);
    }

    /** Takes the focus now, or as soon as there is a screen. */
    focus(): void {
        if (this.#screen) this.#screen.focus();
        else this.#wantsFocus = true;
    }

    /** True once, after a call of `focus` that came before the screen. */
    takeFocusWish(): boolean {
        const wished = this.#wantsFocus;
        this.#wantsFocus = false;
        return wished;
    }

    forgetQueue(): void {
        this.#queue.take();
    }

    /** Types the queue into the running program, which may be a shell in a container. */
    typeNow(): void {
        for (const text of this.#queue.take()) this.#type(entered(text));
    }

    /** Leaves the shell or other program whose prompt holds the terminal. */
    leave(): void {
        this.#type(LEAVE);
    }

    /** The commands that wait here, for another terminal. */
    takeQueue(): readonly string[] {
        return this.#queue.take();
    }

    /** Interrupts the running program, so that the queue can continue. */
    interrupt(): void {
        this.#type(INTERRUPT);
    }

    /** A new shell in the same tab. What the screen shows stays, unless the machine is new too. */
    restart(why: NewShell): void {
        this.#end.abort();
        this.#end = new AbortController();
        this.#shell?.close();
        this.#shell = undefined;
        this.#outbox.close();
        this.#recalled = undefined;
        this.#holder = undefined;
        this.#remark = undefined;
        this.#line.clear();
        this.#phase = "waiting";
        if (why === "machine") this.#screen?.reset();
        else this.#screen?.write(newShell(why));
        void this.start();
    }

    close(): void {
        this.#end.abort();
        this.#outbox.close();
        this.#shell?.close();
        this.#screen?.dispose();
    }

    async #makeScreen(): Promise<TerminalScreen> {
        if (this.#screen) return this.#screen;
        const { settings, onLink, onCopy, makeScreen = makeXtermScreen } = this.parts;
        this.#screen = await makeScreen({
            dark: settings.dark,
            screenReader: settings.screenReader,
            fontSize: settings.codeSize,
            label: this.label,
            wayOut: WAY_OUT,
            onData: data => this.#typed(data),
            isControlHeld: () => this.control,
            onResize: (columns, rows) => {
                this.#shell?.resize(columns, rows);
                this.activity.emit({ kind: "redraw" });
            },
            onWrite: data => this.activity.emit(data === undefined ? { kind: "redraw" } : { kind: "output", data }),
            onLink,
            onCopy,
            onFound: found => (this.#found = found),
        });
        return this.#screen;
    }

    #typed(data: string): void {
        if (this.control) {
            this.control = false;
            data = withControl(data);
        }
        this.input(data);
    }

    /** Keys of the student, or of a member of `staff` whom they let type. */
    input(data: string, staff?: string): void {
        if (this.#phase === "ended" && data === "\r") return this.restart("ended");
        void this.parts.sandbox.giveWay();
        if (data === INTERRUPT) this.#outbox.cancelPause();
        else if (/[\r\n]/.test(data) && this.#holder === undefined) this.#holdCommand();
        this.#line.take(data);
        this.activity.emit({ kind: "input", data, staff });
        this.#outbox.send(data);
    }

    /**
     * A typed command waits as one from "Run" does: it would fail without the engine, and could see the warm-up's build
     * or the earlier text of a file.
     */
    #holdCommand(): void {
        const { sandbox } = this.parts;
        const saving = this.parts.saveFiles();
        if (!saving && !isEngineStarting(sandbox.state) && sandbox.warmUp.state !== "running") return;
        this.#outbox.pauseUntil(async signal => {
            await saving;
            await reached(sandbox, state => !isEngineStarting(state), signal);
            await giveWay(sandbox, signal);
        });
    }

    /** Types for the student, who may have scrolled up: xterm.js goes to the end only for keys of theirs. */
    #type(data: string): void {
        // Run may just have revealed the screen. If the shell learns its size in mid-line, it prints the line again.
        this.#screen?.fit();
        this.#screen?.toEnd();
        this.activity.emit({ kind: "input", data });
        this.#outbox.send(data);
    }
}
