import { MemoryPointFiles } from "./memory-files";
import { BATCH_PAGES } from "../../../../../src/machine/emulator/checkpoints/checkpoint-maker";
import { PointStore } from "../../../../../src/machine/emulator/checkpoints/checkpoint-store";
import { randomNumbers } from "../fake-image";
import { FakeGuest } from "./fake-guest";

export const PAGE = 4096;

/** A guest with one small checkpoint, which has then written a batch and a half. */
export async function afterLargePull() {
    const files = new MemoryPointFiles();
    const store = new PointStore(files);
    const guest = await FakeGuest.start(store);
    await guest.work(randomNumbers(1));
    const small = { id: (await guest.keep()).id, contents: guest.contents() };
    const page = new Uint32Array(PAGE / 4);
    for (let number = 0; number < 1.5 * BATCH_PAGES; number++) {
        page[0] = number + 1;
        guest.disk.overlay.write(2 ** 32 + number * PAGE, new Uint8Array(page.buffer));
    }
    const restored = async (id: string) => (await FakeGuest.start(store, id)).contents();
    return { files, store, guest, small, restored };
}
