/** One of the student's terminals in a replay. */
import { abortable } from "../../shared/async/abort";
import { deferred, type Deferred } from "../../shared/async/deferred";
import type { CommandRecord } from "../../course/checks/check";
import type { RecordedEvent } from "../hand-in/recording";
import { resolveReferences } from "../hand-in/references";
import type { ReplayShell, ReplayVm } from "./replay-vm";

type Command = Extract<RecordedEvent, { kind: "command" }>;

const SIZE = { columns: 100, rows: 30 };

/** Ctrl-E, Ctrl-U: removes keys that a program left unread. */
const CLEAR_LINE = "\x05\x15";

/** For the shell to show a prompt or to start a command. Milliseconds. */
const SHELL_MILLISECONDS = 20_000;

/** After a command that got input: for the shell to start any lines that the command did not read. */
const TYPE_AHEAD_MILLISECONDS = 500;

/** A command that takes longer than it did for the student is given up when the guest has been idle for this long. */
const IDLE_SECONDS = 15;

/** Or, however busy, after this many times the student's time and a margin. */
const SLOWER = 10;
const MARGIN_MILLISECONDS = 120_000;

interface Started {
    /** To its exit code; undefined if the shell went away. */
    exit: Deferred<number | undefined>;
}

export class ReplayTerminal {
    #shell: ReplayShell | undefined;
    /** Commands that the shell has started and that no event has claimed yet. */
    #unclaimed: Started[] = [];
    #latest: Started | undefined;
    #current: { event: Command; started: Started | undefined; gotInput: boolean } | undefined;

    constructor(
        private readonly vm: ReplayVm,
        private readonly terminal: number,
        private readonly onCommand: (record: CommandRecord) => void,
    ) {}

    /** The command that was started last, until its exit is replayed. */
    get command(): Command | undefined {
        return this.#current?.event;
    }

    async start(event: Command): Promise<void> {
        // no exit was recorded, so the student had a new shell
        if (this.#current) this.close();
        // keys that were typed ahead have been replayed as input, and have started it already
        const ahead = this.#unclaimed.shift();
        if (ahead && !event.references) return void (this.#current = { event, started: ahead, gotInput: false });
        if (ahead) await this.#within(ahead.exit.promise, SHELL_MILLISECONDS);
        const text = await resolveReferences(event.text, event.references ?? [], this.vm.dockerIn(this.terminal));
        const shell = await this.#prompt(event.size ?? SIZE);
        if (event.size) shell.resize(event.size.columns, event.size.rows);
        this.#unclaimed = [];
        // as a paste, in which a tab or a line break is not a key
        await abortable(shell.write(`${CLEAR_LINE}\x1b[200~${text}\x1b[201~\r`), this.vm.signal);
        await this.#reaches(shell, () => this.#unclaimed.length > 0);
        this.#current = { event, started: this.#unclaimed.shift(), gotInput: false };
    }

    /** Dropped if the command has exited sooner than it did for the student. */
    async type(text: string): Promise<void> {
        const [shell, current] = [this.#shell, this.#current];
        if (!current?.started || current.started !== this.#latest || shell?.state.state.kind !== "running") return;
        current.gotInput = true;
        // a program that reads nothing blocks the write
        await this.#within(
            shell.write(text).catch(() => undefined),
            SHELL_MILLISECONDS,
        );
    }

    /** Resolves to the exit code; undefined if the command had to be killed. `at`: when it exited for the student. */
    async finish(at: number): Promise<number | undefined> {
        const current = this.#current;
        this.#current = undefined;
        if (!current?.started) return void this.close();
        const expected = Math.max(0, at - current.event.at);
        let exited = false;
        const exit = current.started.exit.promise.finally(() => (exited = true));
        await this.#within(exit, expected);
        const end = performance.now() + (SLOWER - 1) * expected + MARGIN_MILLISECONDS;
        for (let idle = 0; !exited && idle < IDLE_SECONDS && performance.now() < end;)
            idle = (await abortable(Promise.race([exit, this.vm.isBusy()]), this.vm.signal)) === true ? 0 : idle + 1;
        if (!exited) return void this.close();
        if (current.gotInput) await this.vm.sleep(TYPE_AHEAD_MILLISECONDS);
        return exit;
    }

    close(): void {
        this.#shell?.close();
        this.#shell = undefined;
        this.#current = undefined;
        this.#unclaimed = [];
    }

    /** A shell at its prompt: a new one if the last has exited or is stuck. */
    async #prompt(size: typeof SIZE): Promise<ReplayShell> {
        const isReady = ({ state }: ReplayShell) => state.state.kind === "prompt";
        const old = this.#shell;
        if (old) await this.#reaches(old, () => isReady(old));
        if (old && isReady(old)) return old;
        this.close();
        const shell = await abortable(this.vm.openShell(size, this.terminal), this.vm.signal);
        this.#shell = shell;
        this.#follow(shell);
        await this.#reaches(shell, () => isReady(shell));
        return shell;
    }

    #follow(shell: ReplayShell): void {
        const { terminal } = this;
        let started: Started | undefined;
        const end = (code?: number) => {
            this.vm.running.ended(shell);
            started?.exit.resolve(code);
        };
        shell.output.pipeTo(new WritableStream()).catch(() => undefined); // unread, it would block; it ends with the shell
        shell.events.listen(event => {
            if (event.kind === "prompt" || shell !== this.#shell) return;
            const { command } = event;
            if (event.kind === "commandStarted") {
                started = this.#latest = { exit: deferred() };
                this.#unclaimed.push(started);
                this.vm.running.started(shell, {
                    terminal,
                    command,
                    since: Date.now(),
                    printed: () => shell.printed(),
                });
            } else {
                this.onCommand({ command, code: event.code, at: Date.now(), terminal, printed: shell.printed() });
                end(event.code);
            }
        });
        shell.exit.then(
            () => end(),
            () => end(),
        );
    }

    /** Resolves when `holds` does, the shell has exited, or the shell has had its time. */
    async #reaches(shell: ReplayShell, holds: () => boolean): Promise<void> {
        const reached = deferred<void>();
        const look = () => void (holds() && reached.resolve());
        const stop = shell.events.listen(look);
        look();
        try {
            await this.#within(Promise.race([reached.promise, shell.exit.catch(() => undefined)]), SHELL_MILLISECONDS);
        } finally {
            stop();
        }
    }

    async #within(work: Promise<unknown>, milliseconds: number): Promise<void> {
        let timer: ReturnType<typeof setTimeout> | undefined;
        const late = new Promise(resolve => (timer = setTimeout(resolve, Math.min(milliseconds, 2 ** 31 - 1))));
        try {
            await abortable(Promise.race([work, late]), this.vm.signal);
        } finally {
            clearTimeout(timer);
        }
    }
}
