/** How often one student may make the engine work. A page that has lost its connection tries 30 times a minute. */
const PER_MINUTE = { connections: 90, starts: 10 };

export class OwnerLimits {
    readonly #counts = new Map<string, number>();
    #since = Date.now();

    mayConnect(owner: string): boolean {
        return this.#count("connections", owner);
    }

    mayStart(owner: string): boolean {
        return this.#count("starts", owner);
    }

    #count(what: keyof typeof PER_MINUTE, owner: string): boolean {
        if (Date.now() - this.#since >= 60_000) {
            this.#since = Date.now();
            this.#counts.clear();
        }
        const key = `${what} ${owner}`;
        const count = (this.#counts.get(key) ?? 0) + 1;
        this.#counts.set(key, count);
        return count <= PER_MINUTE[what];
    }
}
