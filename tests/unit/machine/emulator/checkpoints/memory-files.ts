import type { PointFiles } from "../../../../../src/machine/emulator/checkpoints/checkpoint-files";
import { oneAtATime } from "../../../../../src/shared/async/exclusively";
import type { Bytes } from "../../../../../src/shared/bytes/bytes";

export class MemoryPointFiles implements PointFiles {
    readonly #files = new Map<string, Bytes>();
    readonly exclusively = oneAtATime();

    async list(): Promise<Map<string, number>> {
        return new Map([...this.#files].map(([name, { byteLength }]) => [name, byteLength]));
    }

    async read(name: string): Promise<Bytes | undefined> {
        return this.#files.get(name)?.slice();
    }

    async write(name: string, bytes: Bytes): Promise<void> {
        this.#files.set(name, bytes.slice());
    }

    async remove(name: string): Promise<void> {
        this.#files.delete(name);
    }
}
