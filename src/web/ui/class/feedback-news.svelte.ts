/** Which feedback the student has been told of, in this browser. */
import * as v from "valibot";
import type { KeptValues } from "../../../shared/storage/saved-values";

const KEY = "drydock.feedback-seen";

const schema = v.pipe(v.string(), v.parseJson(), v.array(v.string()));

export class FeedbackNews {
    #seen = $state.raw<readonly string[]>([]);

    constructor(private readonly kept: KeptValues) {
        this.#seen = kept.read(KEY, "list of seen feedback", text => v.parse(schema, text)) ?? [];
    }

    isNew(lesson: string): boolean {
        return !this.#seen.includes(lesson);
    }

    dismiss(lesson: string): void {
        if (this.isNew(lesson)) this.#save([...this.#seen, lesson]);
    }

    /** Feedback that was withdrawn is news again at its next release. */
    keepOnly(released: readonly string[]): void {
        const seen = this.#seen.filter(lesson => released.includes(lesson));
        if (seen.length < this.#seen.length) this.#save(seen);
    }

    #save(seen: readonly string[]): void {
        this.#seen = seen;
        this.kept.write(KEY, JSON.stringify(seen));
    }
}
