/** The commands that "Run" was pressed for: typed into a terminal one after the other, each at its own prompt. */
import type { ShellState } from "../../../machine/agent/shell";
import { delay } from "../../../shared/async/abort";
import { isAbort } from "../../../shared/errors";
import { t } from "../../../shared/i18n/translate";
import { isEngineStarting } from "../common/engine-start";
import { explain } from "../common/explain";
import { giveWay } from "../common/give-way";
import type { Notices } from "../common/notices.svelte";
import { reached } from "../common/reached";
import type { Sandbox, TerminalShell } from "../sandbox";
import type { TypedLine } from "./typed-line";

interface Queued {
    text: string;
    /** Whether a program that runs is interrupted first. */
    interrupt: boolean;
}

export const INTERRUPT = "\u0003";
/** Ctrl+E, Ctrl+U: takes away what stands at the prompt; Ctrl+Y brings it back. */
export const SET_ASIDE = "\u0005\u0015";

/** Milliseconds in which a shell on a busy machine says what came of Enter. */
const ANSWER_MILLISECONDS = 700;

/** The keys that run `text`. */
export const entered = (text: string): string => `${text.trimEnd().replaceAll("\n", "\r")}\r`;

export class RunQueue {
    #waiting = $state.raw<readonly Queued[]>([]);
    #typing = false;
    /** Until the shell has reported the last command, its state is still that of the prompt before it. */
    #reported: Promise<void> | undefined;

    /** `line`: what the student has typed at the prompt. */
    constructor(
        private readonly parts: { sandbox: Sandbox; notices: Notices },
        private readonly line: TypedLine,
        private readonly send: (data: string) => void,
    ) {}

    get texts(): readonly string[] {
        return this.#waiting.map(({ text }) => text);
    }

    add(queued: Queued): void {
        this.#waiting = [...this.#waiting, queued];
    }

    /** Empties the queue. */
    take(): readonly string[] {
        const { texts } = this;
        this.#waiting = [];
        return texts;
    }

    /** Resolves when the queue is empty, or the shell has ended. */
    async type(shell: TerminalShell, signal: AbortSignal): Promise<void> {
        if (this.#typing || this.#waiting.length === 0) return;
        this.#typing = true;
        try {
            await reached(this.parts.sandbox, state => !isEngineStarting(state), signal);
            await giveWay(this.parts.sandbox, signal);
            await this.#reported;
            const over = () => signal.aborted || shell.state.state.kind === "ended";
            for (let next = this.#waiting[0]; next && !over(); next = this.#waiting[0]) {
                if (next.interrupt && shell.state.state.kind === "running") this.send(INTERRUPT);
                await stateOf(shell, kind => kind === "prompt", signal);
                await reached(this.parts.sandbox.inputHold, held => !held, signal);
                await this.#emptyPrompt(shell, signal);
                if (shell.state.state.kind !== "prompt") continue;
                if (over() || this.#waiting[0] !== next) continue;
                this.#waiting = this.#waiting.slice(1);
                this.#reported = nextEvent(shell, ANSWER_MILLISECONDS, signal);
                this.send(entered(next.text));
                if (this.#waiting.length > 0) await stateOf(shell, kind => kind !== "prompt", signal);
            }
        } catch (thrown) {
            if (!signal.aborted) explain(this.parts.notices, thrown);
        } finally {
            this.#typing = false;
        }
    }

    /** A command typed behind half a line would become part of it. Resolves when the prompt is empty, or a command runs. */
    async #emptyPrompt(shell: TerminalShell, signal: AbortSignal): Promise<void> {
        if (this.line.entered) {
            await nextEvent(shell, ANSWER_MILLISECONDS, signal);
            if (!this.line.entered) return;
            const answered = nextEvent(shell, ANSWER_MILLISECONDS, signal);
            this.send(INTERRUPT); // the shell waits for the rest of a command
            await answered;
        } else if (this.line.text !== "") {
            this.send(SET_ASIDE);
            this.parts.notices.say(t("What you had typed in the terminal is set aside. Ctrl+Y there brings it back."));
        } else if (this.line.uncertain) this.send(SET_ASIDE);
        this.line.clear();
    }
}

/** Resolves when the shell reports something, when the time is up, or when the signal aborts. */
async function nextEvent(shell: TerminalShell, milliseconds: number, signal: AbortSignal): Promise<void> {
    const over = new AbortController();
    const stop = shell.events.listen(() => over.abort());
    try {
        await delay(milliseconds, AbortSignal.any([signal, over.signal]));
    } catch (thrown) {
        if (!isAbort(thrown)) throw thrown;
    } finally {
        stop();
    }
}

/** Resolves when the shell is in the wanted state or has ended, or when the signal aborts. */
const stateOf = (
    shell: TerminalShell,
    wanted: (kind: ShellState["kind"]) => boolean,
    signal: AbortSignal,
): Promise<void> => reached(shell.state, ({ kind }) => wanted(kind) || kind === "ended", signal);
