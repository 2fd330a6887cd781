import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { choosePoint, lastPoint, writeNote } from "../../../../../src/web/app/checkpoints/last-checkpoint";
import { FakePoints } from "../../../machine/emulator/fake-checkpoints";

const kept = new Map<string, string>();
beforeEach(() => {
    kept.clear();
    vi.stubGlobal("localStorage", {
        getItem: (key: string) => kept.get(key) ?? null,
        setItem: (key: string, text: string) => void kept.set(key, text),
    });
});
afterEach(() => vi.unstubAllGlobals());

const label = { lesson: "a/b", step: "one", reason: "latest" } as const;

test("a lesson in which nothing was kept asks for no points", async () => {
    const open = vi.fn(async () => new FakePoints());
    expect(await lastPoint("a/b", open)).toBeUndefined();
    expect(open).not.toHaveBeenCalled();
});

test("the newest point of the machine, not of those before it, nor of another lesson", async () => {
    const points = new FakePoints();
    const old = points.add({ ...label, reason: "step" });
    writeNote("a/b", { before: [old.id] });
    expect(await lastPoint("a/b", async () => points)).toBeUndefined();
    const first = points.add(label);
    points.add({ ...label, lesson: "a/c" });
    expect(await lastPoint("a/b", async () => points)).toEqual(first);
    const second = points.add(label);
    expect(await lastPoint("a/b", async () => points)).toEqual(second);
});

test("a machine that has kept nothing since goes on where it started from", async () => {
    const points = new FakePoints();
    const [old, newer] = [points.add({ ...label, reason: "named" }), points.add(label)];
    const before = [old.id, newer.id];
    expect(choosePoint("a/b", { from: old.id, before }, await points.list())).toEqual(old);
    expect(choosePoint("a/b", { from: "gone", before }, await points.list())).toBeUndefined();
});

test("whoever wants to go back gets that point, whatever was kept since", async () => {
    const points = new FakePoints();
    const old = points.add({ ...label, reason: "named" });
    points.add(label);
    expect(choosePoint("a/b", { from: old.id, before: [], back: true }, await points.list())).toEqual(old);
});

test("a browser that does not give its points starts a fresh machine", async () => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => undefined);
    writeNote("a/b", { before: [] });
    expect(await lastPoint("a/b", () => Promise.reject(new Error("blocked")))).toBeUndefined();
    expect(warn).toHaveBeenCalledOnce();
    warn.mockRestore();
});

test.each(['{"version":2,"before":["point-1"]}', "{", "null"])(
    "the note %s is set aside, and the lesson resumes from its newest checkpoint",
    async text => {
        const points = new FakePoints();
        const point = points.add(label);
        kept.set("drydock.machine:a/b", text);
        expect(await lastPoint("a/b", async () => points)).toEqual(point);
        writeNote("a/b", { before: [] });
        expect(kept.get("drydock.machine:a/b.set-aside")).toBe(text);
    },
);
