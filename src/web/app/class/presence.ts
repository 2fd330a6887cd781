/** Tells the server which step the student is on. Its responses bring assignments, overrides and the place in the queue. */
import { asDrydockError, type DrydockError } from "../../../shared/errors";
import { Signal, Store } from "../../../shared/state/store";
import { msg } from "../../../shared/i18n/message";
import type { ClassClient } from "../../../classroom/api/client";
import { PRESENCE_SECONDS } from "../../../classroom/api/limits";
import type { StudentView } from "../../../classroom/api/model";
import { watchIdle } from "./idle";

export interface Place {
    lesson: string;
    step: string;
    /** Time on a passed step does not count in the statistics. */
    isPassed: boolean;
}

export interface PresenceState {
    /** The last that the server sent. */
    view: StudentView | undefined;
    /** Why the last request failed. */
    error: DrydockError | undefined;
}

/** Milliseconds without a word from a visible page, after which the student may have worked on another computer. */
const ABSENCE = 60_000;

/** Milliseconds. A student who clicks through the steps causes one request. */
const SETTLE = 300;

export class Presence extends Store<PresenceState> {
    /** The server responds again, or the student is back at this page. */
    readonly returned = new Signal<void>();
    readonly #stopped = new AbortController();
    readonly #isIdle = watchIdle(this.#stopped.signal);
    #place: (Place & { since: number }) | undefined;
    #seenAt = Date.now();
    #timer: ReturnType<typeof setTimeout> | undefined;
    /** Counts requests: only the newest one's response counts. */
    #requests = 0;

    constructor(private readonly client: Pick<ClassClient, "call">) {
        super({ view: undefined, error: undefined });
        const { signal } = this.#stopped;
        document.addEventListener("visibilitychange", () => this.#schedule(SETTLE), { signal });
        addEventListener("online", () => this.#schedule(0), { signal });
        this.#schedule(0);
    }

    /** undefined: no lesson is shown. */
    at(place: Place | undefined): void {
        const before = this.#place;
        const isSameStep = place?.lesson === before?.lesson && place?.step === before?.step;
        if (isSameStep && place?.isPassed === before?.isPassed) return;
        this.#place = place && { ...place, since: isSameStep && before ? before.since : Date.now() };
        this.#schedule(SETTLE);
    }

    /** null lowers it. Rejects as the client does: a hand that went up minutes later would help nobody. */
    async hand(message: string | null): Promise<void> {
        const { lesson = null, step = null } = this.#place ?? {};
        const { view } = await this.client.call("hand", { hand: message === null ? null : { lesson, step, message } });
        this.adopt(view);
    }

    /** The server says that the view has changed. */
    refresh(): void {
        this.#schedule(0);
    }

    /** Takes the view from another route's response, over that of a request still under way. */
    adopt(view: StudentView): void {
        this.#take(view);
        this.#requests++;
        this.#schedule(PRESENCE_SECONDS * 1_000);
    }

    stop(): void {
        this.#stopped.abort();
        clearTimeout(this.#timer);
    }

    #schedule(delay: number): void {
        clearTimeout(this.#timer);
        if (!this.#stopped.signal.aborted) this.#timer = setTimeout(() => void this.#send(), delay);
    }

    async #send(): Promise<void> {
        const request = ++this.#requests;
        const here = this.#place;
        const seconds = Math.max(0, (Date.now() - (here?.since ?? 0)) / 1_000);
        const place = here ? { lesson: here.lesson, step: here.step, seconds } : null;
        const active = here !== undefined && !here.isPassed && !this.#isIdle();
        // a request that hangs gives way to the next, or they would use up the browser's six connections
        const signal = AbortSignal.any([this.#stopped.signal, AbortSignal.timeout(PRESENCE_SECONDS * 900)]);
        this.#schedule(PRESENCE_SECONDS * 1_000);
        try {
            const { view } = await this.client.call("presence", { place, visible: !document.hidden, active }, signal);
            if (request === this.#requests) this.#take(view);
        } catch (thrown) {
            if (request !== this.#requests || this.#stopped.signal.aborted) return;
            const late = [
                msg("The class server is not responding."),
                msg("Check that this computer is on its network."),
            ] as const;
            this.set({ ...this.state, error: asDrydockError(thrown, "class.unreachable", ...late) });
        }
    }

    #take(view: StudentView): void {
        const isBack = this.state.error !== undefined || (!document.hidden && Date.now() - this.#seenAt > ABSENCE);
        if (!document.hidden) this.#seenAt = Date.now();
        this.set({ view, error: undefined });
        if (isBack) this.returned.emit();
    }
}
