import { DrydockError, messageOf } from "../../../shared/errors";

/** A request that a form or a button makes: one at a time, with its error in words. */
export class Submission {
    #busy = $state(false);
    #problem = $state<string>();

    get busy(): boolean {
        return this.#busy;
    }

    /** Why the last one failed, and what to do. */
    get problem(): string | undefined {
        return this.#problem;
    }

    /** Never rejects. */
    async run(work: () => unknown): Promise<void> {
        if (this.#busy) return;
        this.#busy = true;
        this.#problem = undefined;
        try {
            await work();
        } catch (thrown) {
            this.#problem = thrown instanceof DrydockError ? `${thrown.message} ${thrown.advice}` : messageOf(thrown);
        } finally {
            this.#busy = false;
        }
    }

    /** A form's `onsubmit`. */
    submit(work: () => unknown): (event: Event) => void {
        return event => {
            event.preventDefault();
            void this.run(work);
        };
    }
}
