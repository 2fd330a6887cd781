import { expect } from "vitest";
import type { Bytes } from "../../../../../src/shared/bytes/bytes";
import type { DiskPages } from "../../../../../src/machine/emulator/checkpoints/disk-pages";
import type { PointDraft } from "../../../../../src/machine/emulator/checkpoints/draft";
import { MemoryPointFiles } from "./memory-files";
import { PointStore } from "../../../../../src/machine/emulator/checkpoints/checkpoint-store";
import { randomNumbers } from "../fake-image";
import { FakeGuest } from "./fake-guest";

/** Ends as a browser or a computer does: in the middle of a write, and nothing happens afterwards. */
class CutFiles extends MemoryPointFiles {
    #left: number;

    /** `left`: bytes that are written before the end. A removal counts as 50. */
    constructor(
        private readonly files: MemoryPointFiles,
        left: number,
    ) {
        super();
        this.#left = left;
    }

    override list = () => this.#alive(() => this.files.list());
    override read = (name: string) => this.#alive(() => this.files.read(name));

    override write = (name: string, bytes: Bytes) =>
        this.#alive(async () => {
            const room = this.#left;
            this.#left -= bytes.byteLength;
            const isNew = !(await this.files.list()).has(name);
            if (this.#left >= 0) return this.files.write(name, bytes);
            if (isNew) await this.files.write(name, bytes.slice(0, room));
            return never();
        });

    override remove = (name: string) =>
        this.#alive(async () => {
            this.#left -= 50;
            return this.#left < 0 ? never() : this.files.remove(name);
        });

    get isOver(): boolean {
        return this.#left < 0;
    }

    #alive<T>(work: () => Promise<T>): Promise<T> {
        return this.isOver ? never() : work();
    }
}
const never = () => new Promise<never>(() => undefined);

/** Expects that nothing is damaged by `count` ends in the middle of a save, and that only the unfinished save is lost. */
export async function cutSaves(count: number): Promise<void> {
    const files = new MemoryPointFiles();
    const random = randomNumbers(8);
    const first = await FakeGuest.start(new PointStore(files));
    await first.work(random);
    /** What each point that counts as safe has to bring back. */
    const safe = new Map([[(await first.keep()).id, first.contents()]]);
    let cut = 0;
    for (let moment = 0; moment < count; moment++) {
        const whole = new PointStore(files);
        const ending = new CutFiles(files, random() * 5_000);
        const store = new PointStore(ending);
        const newest = (await whole.latest("a/b"))!.id;
        const keeping = {
            open: (id: string) => whole.open(id),
            write: (draft: PointDraft) => store.write(draft),
            writePack: (pack: Bytes) => store.writePack(pack),
            writeDiskPages: (image: string, pages: DiskPages) => store.writeDiskPages(image, pages),
        };
        const guest = await FakeGuest.start(keeping, newest);
        expect(guest.contents()).toBe(safe.get(newest));
        while (!ending.isOver) {
            await guest.work(random);
            const contents = guest.contents();
            const kept = await Promise.race([guest.keep(), whenOver(ending)]);
            // one that was cut off may be there or not, but then it is whole
            for (const { id } of await whole.list()) if (!safe.has(id)) safe.set(id, contents);
            if (kept) expect((await whole.latest("a/b"))!.id).toBe(kept.id);
            else cut++;
        }
    }
    expect(cut).toBe(count);
}

const whenOver = async (files: CutFiles): Promise<undefined> => {
    while (!files.isOver) await new Promise(resolve => setImmediate(resolve));
    await new Promise(resolve => setImmediate(resolve));
};
