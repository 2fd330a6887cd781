import type { Stop } from "../../../../shared/async/lifetime";
import { messageOf } from "../../../../shared/errors";

/** What the feed does not carry, loaded again and again while it is shown. */
export class Polled<T> {
    #value = $state.raw<T>();
    #problem = $state<string>();
    #requested = 0;
    #answered = 0;

    constructor(private readonly load: () => Promise<T>) {}

    get value(): T | undefined {
        return this.#value;
    }

    get problem(): string | undefined {
        return this.#problem;
    }

    start(milliseconds = 3_000): Stop {
        void this.refresh();
        const timer = setInterval(() => this.#answered === this.#requested && void this.refresh(), milliseconds);
        return () => clearInterval(timer);
    }

    /** Never rejects. */
    async refresh(): Promise<void> {
        const request = ++this.#requested;
        const [result] = await Promise.allSettled([this.load()]);
        if (request !== this.#requested) return;
        this.#answered = request;
        this.#problem = result.status === "rejected" ? messageOf(result.reason) : undefined;
        if (result.status === "fulfilled") this.#value = result.value;
    }
}
