/** Values that a launch keeps in memory between its requests. */
import { randomToken } from "../../../api/codes";
import { refusedLaunch } from "../../../lti/launch";
import { refusal } from "../../refusal";

const ENTRIES = 20_000;

export class Expiring<T> {
    /** The oldest first. */
    readonly #entries = new Map<string, { value: T; expires: number }>();

    constructor(
        private readonly milliseconds: number,
        private readonly now: () => number,
    ) {}

    get(key: string): T | undefined {
        const entry = this.#entries.get(key);
        return entry && entry.expires > this.now() ? entry.value : undefined;
    }

    /** A key that is set again keeps its expiry. Throws "class.busy". */
    set(key: string, value: T): void {
        for (const [old, { expires }] of this.#entries) {
            if (expires > this.now()) break;
            this.#entries.delete(old);
        }
        if (this.#entries.size >= ENTRIES)
            throw refusal("class.busy", "The server has too many launches at once.", "Try again in a few minutes.");
        this.#entries.set(key, { value, expires: this.#entries.get(key)?.expires ?? this.now() + this.milliseconds });
    }

    /** Returns a code for `redeem`. */
    issue(value: T): string {
        const code = randomToken();
        this.set(code, value);
        return code;
    }

    /** Works once. Throws "lti.refused". */
    redeem(code: string | null): T {
        const value = this.get(code ?? "");
        if (value === undefined) throw refusedLaunch("This launch has already been used, or has expired.");
        this.#entries.delete(code!);
        return value;
    }
}
