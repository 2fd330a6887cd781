import { afterEach, expect, test, vi } from "vitest";
import { endOf, showLife, type Alive } from "../../../../src/machine/emulator/thread-life";

afterEach(() => vi.unstubAllGlobals());

/** Web Locks of one name each: what a browser grants, and frees when the holder's thread ends. */
class FakeLocks {
    readonly #ends = new Map<string, () => void>();
    readonly #held = new Map<string, Promise<void>>();

    async request(name: string, work: () => unknown): Promise<void> {
        await this.#held.get(name);
        this.#held.set(name, new Promise(resolve => this.#ends.set(name, resolve)));
        await work();
        this.free(name);
    }

    free(name: string): void {
        this.#ends.get(name)?.();
    }
}

test("the page hears that the browser has ended a worker, and not before", async () => {
    const locks = new FakeLocks();
    vi.stubGlobal("navigator", { locks });
    const alive = await new Promise<Alive>(showLife);
    const ended = vi.fn();
    const end = endOf(alive).then(ended);
    await new Promise(resolve => setImmediate(resolve));
    expect(ended).not.toHaveBeenCalled();
    locks.free(alive.lock);
    await end;
    expect(ended).toHaveBeenCalledOnce();
});

test("without Web Locks a worker says nothing", () => {
    vi.stubGlobal("navigator", {});
    const tell = vi.fn();
    showLife(tell);
    expect(tell).not.toHaveBeenCalled();
});
