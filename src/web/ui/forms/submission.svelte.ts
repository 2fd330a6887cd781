import { textWithAdviceOf } from "../../../shared/errors";
import type { Translatable } from "../../../shared/i18n/message";
import { translate } from "../../../shared/i18n/translate";

/** A request that a form or a button makes: one at a time, with its error in words. */
export class Submission {
    #busy = $state(false);
    #problem = $state.raw<Translatable>();

    get busy(): boolean {
        return this.#busy;
    }

    /** Why the last one failed, and what to do. */
    get problem(): string | undefined {
        return this.#problem && translate(this.#problem);
    }

    /** Never rejects. */
    async run(work: () => unknown): Promise<void> {
        if (this.#busy) return;
        this.#busy = true;
        this.#problem = undefined;
        try {
            await work();
        } catch (thrown) {
            this.#problem = textWithAdviceOf(thrown);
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
