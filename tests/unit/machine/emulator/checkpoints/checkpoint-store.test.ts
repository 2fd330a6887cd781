import { describe, expect, test, vi } from "vitest";
import type { Bytes } from "../../../../../src/shared/bytes/bytes";
import { MemoryPointFiles } from "./memory-files";
import { PointStore } from "../../../../../src/machine/emulator/checkpoints/checkpoint-store";
import { randomNumbers } from "../fake-image";
import { FakeGuest } from "./fake-guest";

/** A guest that has worked, and the store that it keeps its points in. */
async function open(files = new MemoryPointFiles()) {
    const store = new PointStore(files);
    const guest = await FakeGuest.start(store);
    const random = randomNumbers(1);
    await guest.work(random);
    return { files, store, guest, work: () => guest.work(random) };
}

describe("points", () => {
    test("replace earlier ones for the same reason; the student's own stay", async () => {
        const { store, guest } = await open();
        const list = async () =>
            Promise.all(
                (await store.list()).map(async ({ id, lesson, step, reason }) => [
                    lesson,
                    step,
                    reason,
                    await store.page(id),
                ]),
            );
        await guest.keep({ step: "one", reason: "step" }, "1");
        await guest.keep({ step: "one", reason: "latest" }, "2");
        await guest.keep({ step: "two", reason: "step" }, "3");
        await guest.keep({ step: "two", reason: "latest" }, "4");
        await guest.keep({ lesson: "other", reason: "latest" }, "5");
        await guest.keep({ reason: "named", name: "mine" }, "6");
        await guest.keep({ reason: "named", name: "mine" }, "7");
        await guest.keep({ step: "one", reason: "step" }, "8");
        const alone = (await store.list()).reduce((sum, { bytes }) => sum + bytes, 0);
        expect(await store.bytes()).toBeGreaterThan(alone); // they share pages
        expect((await list()).sort()).toEqual([
            ["a/b", "one", "named", "6"],
            ["a/b", "one", "named", "7"],
            ["a/b", "one", "step", "8"],
            ["a/b", "two", "latest", "4"],
            ["a/b", "two", "step", "3"],
            ["other", "one", "latest", "5"],
        ]);
        expect(await store.latest("other")).toMatchObject({ lesson: "other" });
        expect(await store.latest("none")).toBeUndefined();
    });

    test("are in the order in which they were kept, whatever the clock says", async () => {
        const { store, guest, work } = await open();
        const first = await guest.keep({ step: "one", reason: "step" });
        await work();
        const clock = vi.spyOn(Date, "now").mockReturnValue(first.at - 86_400_000);
        const second = await guest.keep();
        clock.mockRestore();
        expect(second.at).toBeLessThan(first.at);
        expect((await store.list()).map(({ id }) => id)).toEqual([second.id, first.id]);
        expect(await store.latest("a/b")).toEqual(second);
    });

    test("keep a name that they are given, and what others need survives a removal", async () => {
        const { store, guest, work, files } = await open();
        const first = await guest.keep();
        await store.name(first.id, "before the crash");
        await work();
        const second = await guest.keep();
        expect(await store.list()).toEqual([
            second,
            { ...first, reason: "named", name: "before the crash", bytes: expect.any(Number) },
        ]);
        await store.remove(first.id);
        await store.remove(first.id);
        expect((await FakeGuest.start(store, second.id)).contents()).toBe(guest.contents());
        await store.remove(second.id);
        expect(await files.list()).toEqual(new Map());
        await expect(store.name(first.id, "gone")).rejects.toMatchObject({ code: "point.missing" });
    });

    test("travel as one file", async () => {
        const { store, guest, work } = await open();
        await guest.keep({ reason: "step" });
        await work();
        const point = await guest.keep({}, "scroll-back");
        const file = await store.export(point.id);
        const elsewhere = new PointStore(new MemoryPointFiles());
        expect(await elsewhere.import(file)).toMatchObject({ ...point, bytes: expect.any(Number) });
        expect(await elsewhere.page(point.id)).toBe("scroll-back");
        expect((await FakeGuest.start(elsewhere, point.id)).contents()).toBe(guest.contents());
        expect(await store.import(file)).toEqual(point); // it is there already
    });

    test.each([".point", ".state", ".text", ".pages"])(
        "whose %s file is damaged are whole after an import",
        async end => {
            const { store, guest, files } = await open();
            const point = await guest.keep({}, "scroll-back");
            const file = await store.export(point.id);
            await files.write(point.id + end, new Uint8Array(40));
            expect(await store.import(file)).toEqual(point);
            expect(await store.page(point.id)).toBe("scroll-back");
            expect((await FakeGuest.start(store, point.id)).contents()).toBe(guest.contents());
        },
    );

    test.each([
        ["another file", "point.not-a-point", async () => new Blob(["PK"])],
        [
            "a list that cannot be read",
            "point.not-a-point",
            async () => new Blob(["Drydock: a kept machine, form 1\n{\n"]),
        ],
        ["half a file", "point.damaged", async (whole: Blob) => whole.slice(0, whole.size >> 1)],
        [
            "an altered file",
            "point.damaged",
            async (whole: Blob) => {
                const bytes = new Uint8Array(await whole.arrayBuffer());
                bytes[bytes.length >> 1]! ^= 1;
                return new Blob([bytes]);
            },
        ],
    ])("%s is refused by name: %s", async (_, code, change) => {
        const { store, guest } = await open();
        const file = await store.export((await guest.keep()).id);
        const files = new MemoryPointFiles();
        await expect(new PointStore(files).import(await change(file))).rejects.toMatchObject({ code });
        expect(await files.list()).toEqual(new Map());
    });

    test("whose text is damaged or gone say so", async () => {
        const { store, guest, files } = await open();
        const { id } = await guest.keep();
        await files.write(`${id}.text`, new Uint8Array(40));
        await expect(store.page(id)).rejects.toMatchObject({ code: "point.damaged" });
        await expect(store.page("gone")).rejects.toMatchObject({ code: "point.missing" });
    });

    test.each([".point", ".state", ".pages"])("with a damaged %s file say so", async end => {
        const { store, guest, files } = await open();
        const { id } = await guest.keep();
        const bytes = (await files.read(id + end))!;
        bytes[20]! ^= 1;
        await files.write(id + end, bytes);
        await expect(FakeGuest.start(store, id)).rejects.toMatchObject({ code: "point.damaged" });
    });
});

describe("storage that", () => {
    class Failing extends MemoryPointFiles {
        error: Error | undefined;

        override async write(name: string, bytes: Bytes): Promise<void> {
            if (this.error && name.endsWith(".point")) throw this.error;
            return super.write(name, bytes);
        }
    }

    test.each([
        ["is full", "point.no-room", new DOMException("no room", "QuotaExceededError")],
        ["fails", "point.no-storage", new Error("disk")],
    ])("%s costs no earlier point, and holds no part of the new one", async (_, code, error) => {
        const files = new Failing();
        const { store, guest, work } = await open(files);
        const kept = await guest.keep();
        const before = await files.list();
        const contents = guest.contents();
        await work();
        files.error = error;
        await expect(guest.keep()).rejects.toMatchObject({ code });
        expect(await files.list()).toEqual(before);
        expect((await FakeGuest.start(store, kept.id)).contents()).toBe(contents);
        files.error = undefined;
        expect((await FakeGuest.start(store, (await guest.keep()).id)).contents()).toBe(guest.contents());
    });
});
