/** Machines that keep their points in the same place, as two tabs or two threads do. Node has no Web Locks. */
import "fake-indexeddb/auto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { openDatabaseFiles } from "../../../../../src/machine/emulator/checkpoints/browser-files";
import type { PointFiles } from "../../../../../src/machine/emulator/checkpoints/checkpoint-files";
import { MemoryPointFiles } from "./memory-files";
import { PointStore } from "../../../../../src/machine/emulator/checkpoints/checkpoint-store";
import { FolderFiles } from "../../../../../src/machine/emulator/node/folder-files";
import { randomNumbers } from "../fake-image";
import { FakeGuest } from "./fake-guest";

const folder = await mkdtemp(join(tmpdir(), "drydock-points-"));
afterAll(() => rm(folder, { recursive: true, force: true }));
const memory = new MemoryPointFiles();

describe.each<[string, () => Promise<PointFiles>]>([
    ["memory", async () => memory],
    ["a folder", async () => new FolderFiles(folder)],
    ["the browser's database", () => openDatabaseFiles("shared")],
])("points in %s", { timeout: 120_000 }, (_place, open) => {
    test("clearing up does not take the files of a point that is being written", async () => {
        const [files, other] = [await open(), new PointStore(await open())];
        const guest = await FakeGuest.start(new PointStore(files));
        await guest.work(randomNumbers(1));
        const write = files.write.bind(files);
        const clearings: Promise<void>[] = [];
        files.write = async (name, bytes) => {
            await write(name, bytes);
            clearings.push(other.remove("some other point"));
        };
        const { id } = await guest.keep();
        await Promise.all(clearings);
        expect(clearings).not.toHaveLength(0);
        expect((await FakeGuest.start(other, id)).contents()).toBe(guest.contents());
    });

    test("work that fails frees the lock", async () => {
        const [one, other] = [await open(), await open()];
        await expect(one.exclusively(() => Promise.reject(new Error("full")))).rejects.toThrow("full");
        expect(await other.exclusively(async () => "next")).toBe("next");
    });
});
