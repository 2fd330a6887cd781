/** Checkpoints that release 318b8ed stored still resume. What the page added to them is in page/checkpoints.test.ts. */
import { describe, expect, test, vi } from "vitest";
import { decodeText } from "../../../src/shared/bytes/bytes";
import { baseIdOf } from "../../../src/machine/image/base";
import { MemoryPointFiles } from "../machine/emulator/checkpoints/memory-files";
import { PointStore } from "../../../src/machine/emulator/checkpoints/checkpoint-store";
import { unseal } from "../../../src/machine/emulator/checkpoints/sealed";
import { refuseLaterBuild, refuseOtherDisk } from "../../../src/machine/emulator/legacy/version-1-base";
import { loadPrepared, preparedFor } from "../../../src/machine/emulator/worker/prebuilt-checkpoint";
import { BASE, randomNumbers } from "../machine/emulator/fake-image";
import { manifest } from "../machine/emulator/fake-manifest";
import { FakeGuest } from "../machine/emulator/checkpoints/fake-guest";
import { fixture, saved, stored } from "./checkpoints-fixture";

const { step, latest } = saved;

/** The build that the checkpoints were saved on, and another with the same image id. */
const OWN = { id: "own-base", mac: [0, 34, 21, 1, 2, 3] };
const REBUILT = { id: "rebuilt-base", mac: [0, 34, 21, 4, 5, 6] };

describe("checkpoints of 318b8ed", () => {
    test("are listed", async () => {
        const { store } = await stored();
        expect(await store.list()).toMatchObject([
            { id: latest.id, lesson: "a/b", step: "two", reason: "latest", image: "image" },
            { id: step.id, lesson: "a/b", step: "one", reason: "step", image: "image" },
        ]);
        expect(await store.setAside()).toEqual([]);
    });

    test.each([step, latest])("resume on their own build, and on no other: $id", async ({ id, contents }) => {
        const { store } = await stored();
        expect((await FakeGuest.start(store, id, OWN)).contents()).toBe(contents);
        await expect(FakeGuest.start(store, id, REBUILT)).rejects.toMatchObject({ code: "point.other-image" });
    });

    test("do not trust copies of disk pages, which all builds with their image id shared", async () => {
        const { store } = await stored();
        const point = await store.open(latest.id);
        const readDiskPages = vi.fn(async () => undefined);
        const guest = await FakeGuest.start(store, undefined, OWN);
        await guest.points.restore({ ...point, readDiskPages });
        expect(guest.contents()).toBe(latest.contents);
        expect(readDiskPages).not.toHaveBeenCalled();
    });

    test("are followed by checkpoints that name the base, and can be renamed", async () => {
        const { store, files } = await stored();
        const guest = await FakeGuest.start(store, latest.id, OWN);
        await guest.work(randomNumbers(5));
        const next = await guest.keep();
        await store.name(step.id, "mine");
        expect(await store.list()).toMatchObject([
            { id: next.id, image: OWN.id },
            { id: step.id, image: "image", name: "mine" },
        ]);
        const record: unknown = JSON.parse(decodeText((await unseal((await files.read(`${next.id}.point`))!))!));
        expect(record).toMatchObject({ version: 2, image: OWN.id });
        expect((await FakeGuest.start(store, next.id, OWN)).contents()).toBe(guest.contents());
        expect((await FakeGuest.start(store, step.id, OWN)).contents()).toBe(step.contents);
    });

    test("can be imported from a .drydock-machine file", async () => {
        const store = new PointStore(new MemoryPointFiles());
        const { id } = await store.import(new Blob([fixture("latest.drydock-machine")]));
        expect((await FakeGuest.start(store, id, OWN)).contents()).toBe(latest.contents);
    });

    test("work as prebuilt checkpoints of their own build only", async () => {
        const fetchFile = async () => new Response(fixture("latest.drydock-machine"));
        const value = await loadPrepared({ base: BASE, fetchFile }, "prepared/a-b.point");
        const basis = { image: OWN.id, imageId: "image", memory: 1, onSnapshot: true };
        const point = (await preparedFor(basis, Promise.resolve({ value }), 60_000))!;
        const store = new PointStore(new MemoryPointFiles());
        const guest = await FakeGuest.start(store, undefined, OWN);
        await guest.points.restorePrepared(point);
        expect(guest.contents()).toBe(latest.contents);
        const other = await FakeGuest.start(store, undefined, REBUILT);
        await expect(other.points.restorePrepared(point)).rejects.toMatchObject({ code: "point.other-image" });
    });
});

describe("a 318b8ed checkpoint of a VM that booted cold", () => {
    const cold = async () => ({ ...(await (await stored()).store.open(latest.id)).record, onSnapshot: false });

    test("is refused if it is older than its image", async () => {
        const record = await cold();
        const builtAt = (after: number) => ({ ...manifest(), builtAt: new Date(record.at + after).toISOString() });
        expect(() => refuseLaterBuild(record, builtAt(1000))).toThrow("no longer has the VM image");
        refuseLaterBuild(record, builtAt(-1000));
        // where there is proof, the student's clock does not count
        refuseLaterBuild({ ...record, onSnapshot: true }, builtAt(1000));
        refuseLaterBuild({ ...record, image: baseIdOf(manifest()) }, builtAt(1000));
    });

    test("is refused if a page that it copied from the disk is different now", async () => {
        const { chunks } = await FakeGuest.start((await stored()).store);
        const page = (await chunks.load(2)).slice(4096);
        await refuseOtherDisk(await cold(), new Map([[5, page]]), chunks);
        await expect(refuseOtherDisk(await cold(), new Map([[4, page]]), chunks)).rejects.toMatchObject({
            code: "point.other-image",
        });
    });
});
