import { describe, expect, test, vi } from "vitest";
import type { DiskPages } from "../../../../../src/machine/emulator/checkpoints/disk-pages";
import type { PointDraft } from "../../../../../src/machine/emulator/checkpoints/draft";
import { MemoryPointFiles } from "./memory-files";
import { PointStore } from "../../../../../src/machine/emulator/checkpoints/checkpoint-store";
import { randomNumbers } from "../fake-image";
import { cutSaves } from "./cut-saves";
import { FakeGuest } from "./fake-guest";

describe("a machine from a point", () => {
    test("is as it was, page by page and block by block", async () => {
        const store = new PointStore(new MemoryPointFiles());
        const random = randomNumbers(1);
        let guest = await FakeGuest.start(store);
        for (let round = 0; round < 15; round++) {
            await guest.work(random);
            const { id } = await guest.keep();
            const expected = guest.contents();
            // now and then the next point comes from the same machine, else from the restored one
            const restored = await FakeGuest.start(store, id);
            expect(restored.contents()).toEqual(expected);
            if (random() < 0.5) guest = restored;
        }
        expect(await store.list()).toHaveLength(1);
    });

    test("stores only what is new", async () => {
        const files = new MemoryPointFiles();
        const store = new PointStore(files);
        const guest = await FakeGuest.start(store);
        const noise = randomNumbers(3);
        const fill = (page: number) => guest.page(page).forEach((_, at, all) => (all[at] = noise() * 256));
        for (let page = 0; page < 10; page++) fill(page);
        guest.disk.overlay.write(8192, guest.page(3).slice()); // a file in the page cache
        guest.page(200).set((await guest.chunks.load(5)).subarray(0, 4096));
        const first = await guest.keep({ reason: "step" });
        fill(11);
        const second = await guest.keep();
        const sizes = [...(await files.list())].filter(([name]) => name.endsWith(".pages")).map(([, bytes]) => bytes);
        expect(sizes.map(bytes => Math.round(bytes / 4096))).toEqual([10, 1]);
        expect(second.bytes).toBeLessThan(first.bytes);
        expect((await FakeGuest.start(store, second.id)).contents()).toEqual(guest.contents());
    });

    test("loads nothing that there is a copy of, and all of it if the copies are damaged", async () => {
        const files = new MemoryPointFiles();
        const store = new PointStore(files);
        const guest = await FakeGuest.start(store);
        for (const chunk of [1, 2, 5]) {
            const bytes = await guest.chunks.load(chunk);
            guest.memory.set(bytes, (200 + 2 * chunk) * 4096);
        }
        const { id } = await guest.keep();
        const copies = () => files.list().then(sizes => [...sizes.keys()].filter(name => name.includes(".disk")));
        expect(await copies()).toHaveLength(2);
        const again = await FakeGuest.start(store, id);
        expect(again.contents()).toBe(guest.contents());
        expect(again.chunks.fetchedChunks).toBe(0);
        await again.keep(); // and knows these pages
        expect(await copies()).toHaveLength(2);

        const pages = (await copies()).find(name => name.endsWith(".disk"))!;
        await files.write(
            pages,
            (await files.read(pages))!.map((byte, at) => (at === 5000 ? byte + 1 : byte)),
        );
        const { id: next } = (await store.latest("a/b"))!;
        const mended = await FakeGuest.start(store, next);
        expect(mended.contents()).toBe(guest.contents());
        expect(mended.chunks.fetchedChunks).toBe(1);

        await store.remove(next);
        expect(await copies()).toEqual([]);
    });

    test("whose earlier points have been removed is stored anew", async () => {
        const store = new PointStore(new MemoryPointFiles());
        const guest = await FakeGuest.start(store);
        await guest.work(randomNumbers(4));
        await store.remove((await guest.keep()).id);
        await guest.work(randomNumbers(5));
        const { id } = await guest.keep();
        expect((await FakeGuest.start(store, id)).contents()).toEqual(guest.contents());
    });

    test("can be taken while others are being written, even if those fail", async () => {
        const store = new PointStore(new MemoryPointFiles());
        const random = randomNumbers(9);
        let written = 0;
        const keeping = {
            open: (id: string) => store.open(id),
            writeDiskPages: (image: string, pages: DiskPages) => store.writeDiskPages(image, pages),
            writePack: store.writePack.bind(store),
            write: async (draft: PointDraft) => {
                for (let turn = random() * 20; turn > 0; turn--) await new Promise(resolve => setImmediate(resolve));
                const fate = random();
                if (fate < 0.15) throw new Error("full");
                if (fate < 0.3) return undefined; // points that it counts on have been removed
                written++;
                return store.write(draft);
            },
        };
        const guest = await FakeGuest.start(keeping);
        const saves: Promise<string | undefined>[] = [];
        for (let round = 0; round < 30; round++) {
            await guest.work(random);
            let contents = "";
            const taken = new Promise<void>(resolve => {
                const kept = guest.points.keep(
                    { lesson: "a/b", step: `${round}`, reason: "step" },
                    work => work(),
                    async () => {
                        contents = guest.contents();
                        resolve();
                        return "";
                    },
                );
                const check = async ({ id }: { id: string }) => {
                    expect((await FakeGuest.start(store, id)).contents()).toBe(contents);
                    return id;
                };
                saves.push(kept.then(check, () => undefined));
            });
            await taken;
        }
        const ids = (await Promise.all(saves)).filter(id => id !== undefined);
        expect(ids).toHaveLength(written);
        expect(ids.length).toBeGreaterThan(10);
    });

    test("is given up with its page, which ends nothing else", async () => {
        const guest = await FakeGuest.start(new PointStore(new MemoryPointFiles()));
        // so many writes that the page answers while they are still looked through
        for (let slab = 0; slab < 40; slab++) guest.disk.overlay.write(slab * 65_536, new Uint8Array(512).fill(slab));
        const unhandled = vi.fn();
        process.on("unhandledRejection", unhandled);
        const label = { lesson: "a/b", step: "one", reason: "latest" } as const;
        const kept = guest.points.keep(
            label,
            work => work(),
            () => Promise.reject(new Error("given up")),
        );
        await expect(kept).rejects.toThrow("given up");
        process.off("unhandledRejection", unhandled);
        expect(unhandled).not.toHaveBeenCalled();
    });

    test("does not carry along for ever what it no longer needs", async () => {
        const files = new MemoryPointFiles();
        const store = new PointStore(files);
        const guest = await FakeGuest.start(store);
        for (let round = 0; round < 16; round++) {
            for (let page = 0; page < 200; page++) crypto.getRandomValues(guest.page(page));
            await guest.keep();
        }
        const total = [...(await files.list()).values()].reduce((sum, bytes) => sum + bytes, 0);
        expect(total).toBeLessThan(5e6); // 13 MB were written
    });
});

test("15 ends in the middle of saves: nothing is damaged, and only the unfinished save is lost", () => cutSaves(15));
