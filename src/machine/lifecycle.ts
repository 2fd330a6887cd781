import { abortable } from "../shared/async/abort";
import { asDrydockError, textOf } from "../shared/errors";
import type { Stop } from "../shared/async/lifetime";
import { Store } from "../shared/state/store";
import { msg } from "../shared/i18n/message";
import { stoppedError } from "./errors";
import type { MachineState, StartedFrom } from "./machine";

/** The states of a machine that starts in one stage. It starts once and ends once, and the first reason counts. */
export abstract class MachineLifecycle {
    readonly #state = new Store<MachineState>({ kind: "off" });
    readonly #end = new AbortController();
    /** Aborts when the machine has stopped or failed, with the reason. */
    protected readonly ended: AbortSignal = this.#end.signal;
    #started: Promise<void> | undefined;
    #released: Promise<void> | undefined;

    protected abstract launch(): Promise<StartedFrom>;

    /** Frees what `launch` has taken so far. Never rejects. */
    protected abstract release(): Promise<void>;

    get state(): MachineState {
        return this.#state.state;
    }

    subscribe(listener: (state: MachineState) => void): Stop {
        return this.#state.subscribe(listener);
    }

    async start(signal?: AbortSignal): Promise<void> {
        this.ended.throwIfAborted();
        signal?.throwIfAborted();
        try {
            await abortable((this.#started ??= this.#start()), signal);
        } catch (thrown) {
            await this.stop();
            throw thrown;
        }
    }

    async stop(): Promise<void> {
        this.#finish({ kind: "stopped" }, stoppedError());
        await this.#released;
    }

    protected fail(thrown: unknown): void {
        const error = asDrydockError(
            thrown,
            "machine.failed",
            msg("The machine has failed: {reason}", { reason: textOf(thrown) }),
            msg("Restart it."),
        );
        this.#finish({ kind: "failed", error }, error);
    }

    protected update(state: MachineState): void {
        if (!this.ended.aborted) this.#state.set(state);
    }

    async #start(): Promise<void> {
        this.update({ kind: "starting", stage: "agent", loaded: 0, total: 0 });
        try {
            this.update({ kind: "running", from: await abortable(this.launch(), this.ended) });
        } catch (thrown) {
            this.fail(thrown);
        }
        this.ended.throwIfAborted();
    }

    #finish(state: MachineState, reason: unknown): void {
        if (this.ended.aborted) return;
        this.#end.abort(reason);
        this.#released = this.release();
        this.#state.set(state);
    }
}
