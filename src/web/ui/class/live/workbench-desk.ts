/** Shares the terminal and the file that a lesson's page shows. */
import type { Stop } from "../../../../shared/async/lifetime";
import { LIVE_LIMITS, type FileMessage, type ScreenMessage } from "../../../../classroom/api/live/protocol";
import type { DeskListener, SharedDesk } from "../../../../classroom/api/live/shared-desk";
import type { StaffTyping } from "../../../../course/runner/transcript";
import type { TerminalTab } from "../../terminal/terminal-tab.svelte";
import type { Workbench } from "../../workbench.svelte";
import { Typists } from "./typists";

/** Milliseconds between looks at which terminal, file and lesson are shown. It also paces a file that is being edited. */
const POLL = 400;

export class WorkbenchDesk implements SharedDesk {
    /** Of the terminals that have been shared. */
    readonly #typists = new WeakMap<TerminalTab, Typists>();
    /** The one that watchers see, which lags behind the student's choice by up to `POLL`. */
    #shared: TerminalTab | undefined;

    constructor(
        private readonly workbench: Pick<Workbench, "terminals" | "editor" | "lesson" | "run" | "startShown" | "panes">,
        private readonly isInExam: () => boolean,
    ) {}

    get lesson(): string {
        return this.workbench.lesson.lesson.id;
    }

    /** The step that is unfolded; "" in the playground. */
    get step(): string {
        return this.workbench.lesson.current?.id ?? "";
    }

    get isGraded(): boolean {
        return this.workbench.lesson.lesson.challenge === true || this.isInExam();
    }

    /** False while one of the pages outside the lessons covers it. */
    get isInLesson(): boolean {
        return !this.workbench.startShown;
    }

    get isTerminalVisible(): boolean {
        const { panes } = this.workbench;
        return (
            this.isInLesson &&
            !document.hidden &&
            (panes.narrow ? panes.shown === "terminal" : panes.isOpen("terminal"))
        );
    }

    showTerminal(): void {
        this.workbench.panes.show("terminal");
    }

    /** Whether a message's command can be run: the student must see the terminal, and be allowed help. */
    get mayRun(): boolean {
        return this.isInLesson && !this.isGraded;
    }

    snapshot(): Omit<ScreenMessage, "kind"> {
        const screen = this.#shared?.screen;
        const { columns = 80, rows = 24 } = screen?.size ?? {};
        return { columns: Math.min(columns, 1_000), rows: Math.min(rows, 1_000), text: screen?.text ?? "" };
    }

    follow(listener: DeskListener): Stop {
        const { workbench } = this;
        const last: { tab?: TerminalTab; lesson?: string; path?: string; text?: string } = {};
        let stopTab: Stop | undefined;
        const look = (): void => {
            const [tab, file] = [workbench.terminals.active, workbench.editor.active];
            if (tab !== last.tab) {
                stopTab?.();
                this.#shared = tab;
                stopTab = tab && this.#followTab(tab, listener);
                listener.onRedraw();
            }
            if (this.lesson !== last.lesson) listener.onLesson?.(this.lesson);
            if (file?.path !== last.path || file?.text !== last.text) listener.onFile?.(file ? shown(file) : null);
            Object.assign(last, { tab, lesson: this.lesson, path: file?.path, text: file?.text });
        };
        look();
        const timer = setInterval(look, POLL);
        return () => {
            clearInterval(timer);
            stopTab?.();
        };
    }

    type(text: string, staff: string): void {
        // never into a terminal that the student has just left
        if (this.#shared === this.workbench.terminals.active) this.#shared?.input(text, staff);
    }

    /** As a lesson's Run button. */
    run(command: string): void {
        void this.workbench.run(command);
    }

    /** For the transcript, when a command ends. */
    staffTyping(terminal: number): StaffTyping[] {
        const tab = this.workbench.terminals.tabs.find(({ number }) => number === terminal);
        return (tab && this.#typists.get(tab)?.ended()) ?? [];
    }

    #followTab(tab: TerminalTab, listener: DeskListener): Stop {
        if (!this.#typists.has(tab)) {
            const typists = new Typists(tab.holder !== undefined);
            this.#typists.set(tab, typists);
            // for as long as the tab lives: a command may end long after the sharing
            tab.activity.listen(event => {
                if (event.kind === "input") typists.typed(event.data, event.staff ?? null);
                else if (event.kind === "commandStarted") typists.started(event.command);
            });
        }
        const decoder = new TextDecoder();
        return tab.activity.listen(event => {
            if (event.kind === "redraw") listener.onRedraw();
            else if (event.kind === "output")
                listener.onOutput(
                    typeof event.data === "string" ? event.data : decoder.decode(event.data, { stream: true }),
                );
        });
    }
}

const shown = ({ path, text }: { path: string; text: string }): FileMessage["file"] => ({
    path: path.slice(-400),
    text: text.slice(0, LIVE_LIMITS.fileText),
    isCut: text.length > LIVE_LIMITS.fileText,
});
