/**
 * Copies of the disk's pages that kept machines have in memory. A point only names them, and their chunks can be
 * loaded again: hundreds of requests, which take longer than all else at a restore. So the copies lie beside the
 * points, once for all points of a base. They are only a convenience: what is missing or damaged is loaded.
 *
 * Each batch is two files: the pages, then their numbers and hashes, which show that the pages are complete.
 */
import type { Bytes } from "../../../shared/bytes/bytes";
import { HASH_WORDS } from "./page-hasher";
import type { PointFiles } from "./checkpoint-files";
import { seal, unseal } from "./sealed";

export interface DiskPages {
    /** Numbers of 4 KB blocks of the image's disk. */
    numbers: Uint32Array<ArrayBuffer>;
    /** `HASH_WORDS` for each page. */
    hashes: Uint32Array<ArrayBuffer>;
    pages: Bytes;
}

const PAGES = ".disk";
const INDEX = ".disk-index";

/** Share of the pages that a point needs; for fewer, a file is not worth it. */
const WORTH_COPYING = 1 / 32;

/** Pages: 192 MB. Then the copies begin anew, with what is needed at that time. */
const MOST = 49_152;

export class DiskPageFiles {
    constructor(private readonly files: PointFiles) {}

    /** Which of the pages are not here, if they are enough for a file. */
    async missing(image: string, numbers: ReadonlySet<number>): Promise<ReadonlySet<number>> {
        const missing = new Set(numbers);
        for (const { index } of await this.#batches(image)) for (const number of index.numbers) missing.delete(number);
        return missing.size < WORTH_COPYING * numbers.size ? new Set() : missing;
    }

    async write(image: string, { numbers, hashes, pages }: DiskPages): Promise<void> {
        const present = await this.#batches(image);
        if (present.reduce((sum, { index }) => sum + index.numbers.length, numbers.length) > MOST)
            for (const { name } of present) for (const end of [INDEX, PAGES]) await this.files.remove(name + end);
        const listed = await this.files.list();
        for (const name of listed.keys())
            if (name.endsWith(PAGES) && !listed.has(name.replace(PAGES, INDEX))) await this.files.remove(name); // cut off
        const name = `${image}-${Date.now().toString(36)}`;
        await this.files.write(name + PAGES, pages);
        const index = new Uint32Array(numbers.length + hashes.length);
        index.set(numbers);
        index.set(hashes, numbers.length);
        await this.files.write(name + INDEX, await seal([new Uint8Array(index.buffer)]));
    }

    /** The hashes are those of what was written; whether the pages still have them, the caller has to see. */
    async read(image: string, visit: (pages: DiskPages) => void): Promise<void> {
        for (const { name, index } of await this.#batches(image)) {
            const pages = await this.files.read(name + PAGES);
            if (pages) visit({ ...index, pages });
        }
    }

    /** Whether the file is of this kind, and of one of the images. */
    static isOf(images: ReadonlySet<string>, name: string): boolean {
        return /\.disk(-index)?$/.test(name) && images.has(name.slice(0, name.lastIndexOf("-", name.indexOf("."))));
    }

    async #batches(image: string): Promise<{ name: string; index: Omit<DiskPages, "pages"> }[]> {
        const names = [...(await this.files.list()).keys()].filter(
            name => name.endsWith(INDEX) && DiskPageFiles.isOf(new Set([image]), name),
        );
        const batches = names.map(async file => {
            const sealed = await this.files.read(file);
            const bytes = sealed && (await unseal(sealed));
            if (!bytes) return [];
            const index = new Uint32Array(bytes.slice().buffer);
            const count = index.length / (1 + HASH_WORDS);
            return [
                {
                    name: file.slice(0, -INDEX.length),
                    index: { numbers: index.slice(0, count), hashes: index.slice(count) },
                },
            ];
        });
        return (await Promise.all(batches)).flat();
    }
}
