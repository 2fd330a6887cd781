/** The shells of a session's terminals: opened on whichever machine there is, and listened to. */
import type { Agent } from "../../../machine/agent/agent";
import { openShell, resumeShell, type Shell, type ShellMemory, type ShellOptions } from "../../../machine/agent/shell";
import { abortable } from "../../../shared/async/abort";
import { DrydockError } from "../../../shared/errors";
import type { Host } from "../../../shared/domain/hosts";
import { overriding } from "../../../shared/overriding";
import type { CommandRecord } from "../../../course/checks/check";
import type { RunningCommands } from "../../../course/runner/running-commands";
import { onHost, terminalsOn } from "../../../machine/guest/cluster-access/on-host";
import type { Guest } from "../../../machine/guest/guest";
import type { TerminalShell } from "../../ui/sandbox";
import { timeCommand, type TimedCommand } from "../startup/marks";
import { withTooNewNotes } from "./too-new-notes";

export interface ShellPlace {
    terminal: number;
    columns: number;
    rows: number;
    signal?: AbortSignal;
}

/** What a terminal gets, and what the session listens to. */
export type SessionShell = TerminalShell & Pick<Shell, "printed">;

export interface ShellOpeners {
    /** Is told what goes on in the terminals. */
    running?: RunningCommands;
    /** The real agent's if left out. */
    openShell?: (agent: Agent, options: ShellOptions) => Promise<SessionShell>;
    resumeShell?: (
        agent: Agent,
        options: { keep: string; columns: number; rows: number },
        memory: ShellMemory,
    ) => Promise<SessionShell>;
}

export interface ShellsListener {
    /** Resolves when the guest answers. */
    guest(): Promise<Guest>;
    /** No prompt appears before the student's files are there. */
    filesReady(): Promise<void>;
    /** undefined: the terminal is on the VM. */
    hostOf(terminal: number): Host | undefined;
    prompted(): void;
    /** `running`: a command gets the input, not the shell. */
    typed(running: boolean): void;
    started(command: string): void;
    /** Nothing runs in that terminal any more, for whatever reason. */
    over(): void;
    ended(command: CommandRecord): void;
}

export class SessionShells {
    constructor(
        private readonly openers: ShellOpeners,
        private readonly listener: ShellsListener,
    ) {}

    open({ terminal, columns, rows, signal }: ShellPlace): Promise<TerminalShell> {
        const open = this.openers.openShell ?? openShell;
        return this.#shell(terminal, signal, agent => open(agent, { columns, rows, keep: String(terminal) }));
    }

    /** undefined: the guest has kept no such shell. */
    async resume(
        { terminal, columns, rows, signal }: ShellPlace,
        memory: ShellMemory,
    ): Promise<TerminalShell | undefined> {
        const resume = this.openers.resumeShell ?? resumeShell;
        const options = { keep: String(terminal), columns, rows };
        try {
            const shell = await this.#shell(terminal, signal, agent => resume(agent, options, memory));
            if (shell.state.state.kind !== "starting") this.listener.prompted();
            return shell;
        } catch (thrown) {
            // the second is an older agent's answer
            if (thrown instanceof DrydockError && /^agent\.(not-found|unknown-operation)$/.test(thrown.code))
                return undefined;
            throw thrown;
        }
    }

    async #shell(
        terminal: number,
        signal: AbortSignal | undefined,
        open: (agent: Agent) => Promise<SessionShell>,
    ): Promise<TerminalShell> {
        const { listener } = this;
        const { agent, machine } = await abortable(listener.guest(), signal);
        const host = listener.hostOf(terminal);
        // not only the shell: the recorder looks up the ids in a command in the engine of that host
        const opening = open(host ? overriding(agent, { ...onHost(agent, host), ...terminalsOn(agent, host) }) : agent);
        let shell: SessionShell;
        try {
            [shell] = await Promise.all([abortable(opening, signal), abortable(listener.filesReady(), signal)]);
        } catch (thrown) {
            opening.then(
                late => late.close(),
                () => undefined, // reported above
            );
            throw thrown;
        }
        let timed: TimedCommand | undefined;
        const { running } = this.openers;
        const started = (command: string) => {
            running?.started(shell, { terminal, command, since: Date.now(), printed: () => shell.printed() });
        };
        const ended = () => {
            running?.ended(shell);
            if (!timed) return;
            timed = undefined;
            listener.over();
        };
        shell.events.listen(event => {
            if (event.kind === "prompt") listener.prompted();
            else if (event.kind === "commandStarted") {
                timed = timeCommand(machine, event.command);
                started(event.command);
                listener.started(event.command);
            } else {
                void timed?.end(event.code);
                ended();
                const { command, code } = event;
                listener.ended({ command, code, at: Date.now(), terminal, printed: shell.printed() });
            }
        });
        // one that goes on with its machine
        const { state } = shell.state;
        if (state.kind === "running") started(state.command);
        shell.exit.then(ended, ended); // closed while a command was running: its end is not reported
        return reportingInput(shell, withTooNewNotes(shell, agent), listener);
    }
}

const reportingInput = (
    shell: TerminalShell,
    output: TerminalShell["output"],
    listener: Pick<ShellsListener, "typed">,
): TerminalShell => ({
    output,
    exit: shell.exit,
    state: shell.state,
    events: shell.events,
    get memory() {
        return shell.memory;
    },
    resize: (columns, rows) => shell.resize(columns, rows),
    close: () => shell.close(),
    write: data => {
        listener.typed(shell.state.state.kind === "running");
        return shell.write(data);
    },
});
