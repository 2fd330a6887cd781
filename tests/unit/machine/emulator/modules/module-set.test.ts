import { afterEach, expect, test, vi } from "vitest";
import { ModuleSet, type Offer } from "../../../../../src/machine/emulator/modules/module-set";

afterEach(() => {
    vi.useRealTimers();
    vi.restoreAllMocks();
});

function open(budget = { bytes: 100, count: 10 }) {
    const inCpu = new Set<WebAssembly.Module>();
    let onHotPage = (_name: string): void => undefined;
    const set = new ModuleSet(
        {
            install: module => void inCpu.add(module),
            uninstall: module => void inCpu.delete(module),
            watchHotPages: listener => void (onHotPage = listener),
        },
        budget,
    );
    return { set, inCpu, run: (name: string) => onHotPage(name) };
}

const offer = (id: string, bytes: number, more: Partial<Offer> = {}): Offer => ({
    id,
    bytes,
    triggers: [id.repeat(12)],
    load: vi.fn(async () => ({ id })),
    ...more,
});

test("a hot page loads the modules that it triggers, once", async () => {
    const { set, run } = open();
    const [a, b] = [offer("a", 1), offer("b", 1)];
    set.offer([a, b]);
    run("a".repeat(65));
    run("a".repeat(65));
    await set.load(offer("c", 1));
    expect(set.installed).toEqual(["a", "c"]);
    expect(a.load).toHaveBeenCalledOnce();
});

test.each([
    { bytes: 100, count: 10 },
    { bytes: 1000, count: 3 },
])("beyond %o the least recently wanted goes, but never the system's", async budget => {
    const { set, inCpu } = open(budget);
    const [system, a, b, c] = [offer("s", 30, { isPinned: true }), offer("a", 30), offer("b", 30), offer("c", 30)];
    for (const one of [system, a, b, a, c]) await set.load(one);
    expect(set.installed).toEqual(["s", "a", "c"]);
    expect([...inCpu]).toEqual([{ id: "s" }, { id: "a" }, { id: "c" }]);
});

test("one that cannot fit is not fetched, and evicts nothing", async () => {
    const { set } = open();
    const large = offer("b", 71);
    for (const one of [offer("s", 30, { isPinned: true }), offer("a", 30), large]) await set.load(one);
    expect(set.installed).toEqual(["s", "a"]);
    expect(large.load).not.toHaveBeenCalled();
});

test("one that was evicted or has failed waits five minutes", async () => {
    vi.useFakeTimers();
    vi.spyOn(console, "warn").mockImplementation(() => undefined);
    const { set } = open();
    const load = vi.fn().mockRejectedValueOnce(new RangeError("out of memory")).mockResolvedValue({});
    const [a, b, failing] = [offer("a", 60), offer("b", 60), offer("f", 1, { load })];
    for (const one of [a, b, a, failing, failing]) await set.load(one);
    expect(set.installed).toEqual(["b"]);
    vi.advanceTimersByTime(300_000);
    for (const one of [a, failing]) await set.load(one);
    expect(set.installed).toEqual(["a", "f"]);
});
