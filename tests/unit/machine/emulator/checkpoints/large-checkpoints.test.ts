/** Checkpoints that add more than one batch of pages, as after the pull of a large image. */
import { expect, test, vi } from "vitest";
import { BATCH_PAGES } from "../../../../../src/machine/emulator/checkpoints/checkpoint-maker";
import { randomNumbers } from "../fake-image";
import { afterLargePull, PAGE } from "./large-pull";

test("it is written in batches and comes back whole, and the next one adds only what is new", async () => {
    const { store, guest, restored } = await afterLargePull();
    const writePack = vi.spyOn(store, "writePack");
    expect(await restored((await guest.keep()).id)).toBe(guest.contents());
    await guest.work(randomNumbers(2));
    expect(await restored((await guest.keep()).id)).toBe(guest.contents());
    expect(writePack.mock.calls.map(([{ length }]) => length / PAGE)).toEqual([BATCH_PAGES, BATCH_PAGES / 2]);
});
