/** The checks that the student has asked for and that are running. Whoever asks for the same step meanwhile shares its check. */
import { abortable } from "../../shared/async/abort";

export interface AskedCheck {
    signal: AbortSignal;
    /** The last change that a caller wants to see in the result. */
    wanted: number;
}

interface Running<Result> extends AskedCheck {
    result: Promise<Result>;
    controller: AbortController;
    callers: number;
}

export class AskedChecks<Result> {
    readonly #running = new Map<string, Running<Result>>();

    /** Calls `start` unless the step's check is running. */
    async join(
        step: string,
        wanted: number,
        start: (asked: AskedCheck) => Promise<Result>,
        signal: AbortSignal | undefined,
    ): Promise<Result> {
        const asked = this.#running.get(step) ?? this.#start(step, start);
        asked.callers++;
        asked.wanted = wanted;
        try {
            return await abortable(asked.result, signal);
        } finally {
            // cancel when the last caller has lost interest
            if (--asked.callers === 0) asked.controller.abort();
        }
    }

    async settled(): Promise<void> {
        await Promise.allSettled([...this.#running.values()].map(({ result }) => result));
    }

    abort(): void {
        for (const { controller } of this.#running.values()) controller.abort();
        this.#running.clear();
    }

    #start(step: string, start: (asked: AskedCheck) => Promise<Result>): Running<Result> {
        const controller = new AbortController();
        const check = { signal: controller.signal, wanted: 0 };
        const result = start(check).finally(() => {
            if (this.#running.get(step) === check) this.#running.delete(step);
        });
        result.catch(() => undefined); // every caller may have gone away; those still waiting get the error from the promise
        const running = Object.assign(check, { result, controller, callers: 0 });
        this.#running.set(step, running);
        return running;
    }
}
