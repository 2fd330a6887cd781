import { afterEach, beforeEach, describe, expect, test, vi, type MockInstance } from "vitest";
import { MemoryPointFiles } from "../checkpoints/memory-files";
import { PointStore } from "../../../../../src/machine/emulator/checkpoints/checkpoint-store";
import type { PreparedPoint } from "../../../../../src/machine/emulator/worker/machine-checkpoints";
import { loadPrepared, preparedFor } from "../../../../../src/machine/emulator/worker/prebuilt-checkpoint";
import { randomNumbers } from "../fake-image";
import { FakeGuest } from "../checkpoints/fake-guest";

const BASIS = { image: "image", imageId: "id", memory: 1, onSnapshot: true };

/** A guest that has worked, and its state as the one file that a server has. */
async function prepare() {
    const store = new PointStore(new MemoryPointFiles());
    const guest = await FakeGuest.start(store);
    await guest.work(randomNumbers(1));
    const { id } = await guest.keep();
    const file = new Uint8Array(await (await store.export(id)).arrayBuffer());
    const asked: string[] = [];
    const load = (content: Uint8Array<ArrayBuffer> | undefined = file) =>
        loadPrepared(
            {
                base: "http://image.test/vm/",
                fetchFile: async (url, options) => {
                    asked.push(`${url} ${options?.cache}`);
                    return new Response(content, { status: content.byteLength > 0 ? 200 : 404 });
                },
            },
            "prepared/shop.point",
        );
    return { guest, file, asked, load };
}

describe("a prepared state", () => {
    let said: MockInstance;
    beforeEach(() => void (said = vi.spyOn(console, "warn").mockImplementation(() => undefined)));
    afterEach(() => said.mockRestore());

    test("is one file, from which another machine goes on", async () => {
        const { guest, asked, load } = await prepare();
        const point = await preparedFor(BASIS, Promise.resolve({ value: await load() }), 1000);
        const store = new PointStore(new MemoryPointFiles());
        const other = await FakeGuest.start(store);
        await other.points.restorePrepared(point!);
        expect(other.contents()).toBe(guest.contents());
        expect(asked).toEqual(["http://image.test/vm/prepared/shop.point no-cache"]);

        // what it brought is not among the student's points, so the first of these stores it, without compressing it again
        const write = vi.spyOn(store, "write");
        const { id } = await other.keep();
        expect(write).toHaveBeenCalledOnce();
        expect(write.mock.calls[0]![0].contents).toEqual([]);
        expect((await FakeGuest.start(store, id)).contents()).toBe(guest.contents());
    });

    test.each(["whole", "damaged", "removed"])("can be saved again when an earlier VM's copy is %s", async fate => {
        const { guest, load } = await prepare();
        const files = new MemoryPointFiles();
        const store = new PointStore(files);
        const [one, other] = [await FakeGuest.start(store), await FakeGuest.start(store)];
        for (const { points } of [one, other]) await points.restorePrepared(await load());
        const first = await one.keep();
        const pack = (await load()).record.packs[0]!.name;
        if (fate === "damaged") await files.write(pack, new Uint8Array(99));
        if (fate === "removed") await store.remove(first.id);
        const { id } = await other.keep();
        expect((await FakeGuest.start(store, id)).contents()).toBe(guest.contents());
        expect([...(await files.list()).keys()].filter(name => name.endsWith(".pages"))).toEqual([pack]);
    });

    test("is saved whole after the first save has failed", async () => {
        const { guest, load } = await prepare();
        const store = new PointStore(new MemoryPointFiles());
        const other = await FakeGuest.start(store);
        await other.points.restorePrepared(await load());
        vi.spyOn(store, "write").mockRejectedValueOnce(new Error("full"));
        await expect(other.keep()).rejects.toThrow("full");
        expect((await FakeGuest.start(store, (await other.keep()).id)).contents()).toBe(guest.contents());
    });

    test.each<[string, (file: Uint8Array<ArrayBuffer>) => Uint8Array<ArrayBuffer>]>([
        ["missing", () => new Uint8Array()],
        ["a web page", () => new TextEncoder().encode("<!doctype html>\n")],
        ["cut off", file => file.slice(0, -100)],
    ])("that is %s is done without", async (_, damage) => {
        const { file, load } = await prepare();
        const loading = load(damage(file)).then(
            value => ({ value }),
            (thrown: unknown) => ({ thrown }),
        );
        expect(await preparedFor(BASIS, loading, 1000)).toBeUndefined();
        expect(said).toHaveBeenCalledOnce();
    });

    test.each([
        ["of another base", { ...BASIS, image: "other" }],
        ["of a machine with other memory", { ...BASIS, memory: 2 }],
        ["of a machine that did not start from the snapshot", { ...BASIS, onSnapshot: false }],
    ])("%s is done without", async (_, basis) => {
        const { load } = await prepare();
        expect(await preparedFor(basis, Promise.resolve({ value: await load() }), 1000)).toBeUndefined();
        expect(said).toHaveBeenCalledOnce();
    });

    test("that does not come is not waited for", async () => {
        const never = new Promise<{ value: PreparedPoint }>(() => undefined);
        expect(await preparedFor(BASIS, never, 5)).toBeUndefined();
        expect(said).toHaveBeenCalledOnce();
    });
});
