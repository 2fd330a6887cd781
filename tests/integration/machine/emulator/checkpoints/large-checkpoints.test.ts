/** Failures between the batches of a large checkpoint. */
// @module-tag slow
import { expect, test, vi } from "vitest";
import { FakeGuest } from "../../../../unit/machine/emulator/checkpoints/fake-guest";
import { afterLargePull } from "../../../../unit/machine/emulator/checkpoints/large-pull";

test("if the quota ends between two batches, the first is removed and the checkpoint before stays", async () => {
    const { files, guest, small, restored } = await afterLargePull();
    const before = await files.list();
    const write = files.write.bind(files);
    vi.spyOn(files, "write")
        .mockImplementationOnce(write)
        .mockRejectedValueOnce(new DOMException("full", "QuotaExceededError"));
    await expect(guest.keep()).rejects.toThrow(/room|full/);
    expect(await files.list()).toEqual(before);
    expect(await restored(small.id)).toBe(small.contents);
    expect(await restored((await guest.keep()).id)).toBe(guest.contents());
});

test("a batch that another tab's save has cleared away is written again", async () => {
    const { store, guest, restored } = await afterLargePull();
    const other = await FakeGuest.start(store);
    const writePack = store.writePack.bind(store);
    vi.spyOn(store, "writePack").mockImplementationOnce(async pack => {
        const name = await writePack(pack);
        await other.keep({ lesson: "c/d" });
        return name;
    });
    expect(await restored((await guest.keep()).id)).toBe(guest.contents());
});
