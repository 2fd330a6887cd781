import { mkdir, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { renameWithRetry } from "../../../shared/node/rename-with-retry";
import type { PointFiles } from "../checkpoints/checkpoint-files";
import { withFolderLock } from "../../../shared/process-locks/folder-lock";

const isMissing = (thrown: unknown): boolean => thrown instanceof Error && "code" in thrown && thrown.code === "ENOENT";

/** Points in a folder, which is made when it is needed. */
export class FolderFiles implements PointFiles {
    constructor(private readonly folder: string) {}

    async exclusively<T>(work: () => Promise<T>): Promise<T> {
        await mkdir(this.folder, { recursive: true });
        return withFolderLock(this.folder, work);
    }

    async list(): Promise<Map<string, number>> {
        await mkdir(this.folder, { recursive: true });
        const sizes = new Map<string, number>();
        for (const name of await readdir(this.folder)) {
            const size = await this.#sizeOf(name);
            if (size !== undefined) sizes.set(name, size);
        }
        return sizes;
    }

    /** undefined: another machine has removed or renamed the file since the folder was read. */
    async #sizeOf(name: string): Promise<number | undefined> {
        try {
            return (await stat(join(this.folder, name))).size;
        } catch (thrown) {
            if (isMissing(thrown)) return undefined;
            throw thrown;
        }
    }

    async read(name: string): Promise<Uint8Array<ArrayBuffer> | undefined> {
        try {
            return new Uint8Array(await readFile(join(this.folder, name)));
        } catch (thrown) {
            if (isMissing(thrown)) return undefined;
            throw thrown;
        }
    }

    async write(name: string, bytes: Uint8Array): Promise<void> {
        await mkdir(this.folder, { recursive: true });
        const path = join(this.folder, name);
        await writeFile(`${path}.part`, bytes, { flush: true });
        await renameWithRetry(`${path}.part`, path);
    }

    async remove(name: string): Promise<void> {
        await rm(join(this.folder, name), { force: true });
    }
}
