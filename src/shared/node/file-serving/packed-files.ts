/**
 * Files in compressed form. What a first visit loads is compressed when it is built and lies beside the file, with ".br" at
 * the end of its name: doing it while the browser waits took a second of a processor that the machine needed. Anything
 * else is compressed when it is first asked for.
 */
import { readdir, readFile, writeFile } from "node:fs/promises";
import { extname, join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";

export type Encoding = "br" | "gzip";

/** Levels of brotli. The highest makes a seventh less than the middle one, but takes two to three seconds for each megabyte. */
export const PACKING = { onDemand: 5, page: 9, image: 11 };

const endings = new Set([
    ".html",
    ".js",
    ".mjs",
    ".css",
    ".json",
    ".map",
    ".svg",
    ".wasm",
    ".txt",
    ".md",
    ".ttf",
    ".bin",
    ".webmanifest",
]);
/** In bytes. */
const smallest = 1024;
const largest = 32 << 20;

/** `size`, in bytes: if left out, only the kind of file counts. */
export const isPackable = (path: string, size = smallest): boolean =>
    endings.has(extname(path)) && size >= smallest && size <= largest;

const brotli = (content: Uint8Array, level: number): Promise<Buffer> =>
    promisify(brotliCompress)(content, {
        params: { [constants.BROTLI_PARAM_QUALITY]: level, [constants.BROTLI_PARAM_SIZE_HINT]: content.length },
    });

/**
 * Puts a compressed form beside each file below `folder` that is worth it. `level`: of brotli. Source maps are left out:
 * only developers load them.
 */
export async function packFolder(folder: string, level: number): Promise<void> {
    const entries = await readdir(folder, { recursive: true, withFileTypes: true });
    const paths = entries
        .filter(entry => entry.isFile() && isPackable(entry.name) && !entry.name.endsWith(".map"))
        .map(entry => join(entry.parentPath, entry.name));
    await Promise.all(
        paths.map(async path => {
            const content = await readFile(path);
            if (isPackable(path, content.length)) await writeFile(`${path}.br`, await brotli(content, level));
        }),
    );
}

const packedNow = new Map<string, Promise<Buffer>>();

/** The file at `path` compressed; `tag` changes when the file does. What has to be compressed first is kept as long as the server runs. */
export function packed(path: string, tag: string, encoding: Encoding): Promise<Buffer> {
    const key = `${encoding} ${tag} ${path}`;
    const known = packedNow.get(key);
    if (known) return known;
    const packing = encoding === "br" ? readFile(`${path}.br`).catch(() => packNow(path, "br")) : packNow(path, "gzip");
    packedNow.set(key, packing);
    packing.catch(() => packedNow.delete(key));
    return packing;
}

async function packNow(path: string, encoding: Encoding): Promise<Buffer> {
    const content = await readFile(path);
    return encoding === "br" ? brotli(content, PACKING.onDemand) : promisify(gzip)(content);
}
