/** Gets a site's files, each checked against its size and hash. What an earlier attempt has left is not fetched again. */
import { appendFile, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { delay } from "../../../shared/async/abort";
import { DrydockError } from "../../../shared/errors";
import { parsePointer, partPath } from "../../../shared/bytes/split-file";
import { fingerprintOf, hasContent, type Fingerprint } from "../../../shared/node/file-hash";
import { share } from "../../../image/builder/formats/chunks";
import type { StoredFile } from "../site-file";
import type { SiteSource } from "./source";

/** Milliseconds before the second and the third attempt at a file that the network did not deliver. */
const RETRIES = [500, 3_000];

/** Bytes. A file is verified in memory, and Drydock's own server splits none. */
const LARGEST_FILE = 1 << 30;

const damaged = (source: SiteSource, path: string, why: string): DrydockError =>
    new DrydockError(
        "image.file-damaged",
        `${path} in ${source.name} is damaged: ${why}.`,
        "If the site was being updated, run the command again. Otherwise have it uploaded or copied again.",
    );

/** Rejects as the source does, and with "image.file-damaged" beyond `limit` bytes. */
export async function readWhole(source: SiteSource, path: string, limit: number, signal: AbortSignal): Promise<Buffer> {
    for (let attempt = 0; ; attempt++)
        try {
            const chunks: Uint8Array[] = [];
            let bytes = 0;
            for await (const chunk of source.read(path, signal)) {
                if ((bytes += chunk.byteLength) > limit) throw damaged(source, path, `it has more than ${limit} bytes`);
                chunks.push(chunk);
            }
            return Buffer.concat(chunks);
        } catch (thrown) {
            const pause = RETRIES[attempt];
            if (pause === undefined || !(thrown instanceof DrydockError) || thrown.code !== "image.unreachable")
                throw thrown;
            await delay(pause, signal);
        }
}

export class Download {
    /** Bytes that came from the source. */
    fetched = 0;

    constructor(
        private readonly source: SiteSource,
        private readonly signal: AbortSignal,
    ) {}

    /** Rejects as `readWhole` does. */
    async read(path: string, expected: Fingerprint): Promise<Buffer> {
        if (expected.bytes > LARGEST_FILE) throw damaged(this.source, path, "it is listed with more than 1 GiB");
        const content = await readWhole(this.source, path, expected.bytes, this.signal);
        this.fetched += content.byteLength;
        if (content.byteLength !== expected.bytes)
            throw damaged(this.source, path, `it has ${content.byteLength} of ${expected.bytes} bytes`);
        if (fingerprintOf(content).sha256 !== expected.sha256)
            throw damaged(this.source, path, "its SHA-256 is not the listed one");
        return content;
    }

    /** Puts the site's file at `to`, joined if it is stored in parts. `others`: local files that may have its content. */
    async save(path: string, stored: StoredFile, to: string, others: readonly string[]): Promise<Fingerprint> {
        const split = stored.parts && parsePointer(await this.read(path, stored));
        if (stored.parts && !split) throw damaged(this.source, path, "it should list its parts");
        const whole = split ?? stored;
        if (await reuse(to, whole, others)) return whole;
        if (!split) {
            await writeFile(to, await this.read(path, stored));
            return whole;
        }
        const folder = `${to}.parts`;
        for (const part of split.parts) {
            const file = join(folder, part.sha256);
            if (!(await reuse(file, part, []))) await writeFile(file, await this.read(partPath(path, part), part));
        }
        for (const part of split.parts) await appendFile(to, await readFile(join(folder, part.sha256)));
        await rm(folder, { recursive: true, force: true });
        if (!(await hasContent(to, whole))) throw damaged(this.source, path, "its parts do not make the listed file");
        return whole;
    }
}

/** False: there is no file at `to` now, but its folder exists. */
async function reuse(to: string, expected: Fingerprint, others: readonly string[]): Promise<boolean> {
    if (await hasContent(to, expected)) return true;
    // removed, not overwritten: it may be a hard link into another image
    await rm(to, { force: true });
    await mkdir(dirname(to), { recursive: true });
    for (const other of others)
        if (await hasContent(other, expected)) {
            await share(other, to);
            return true;
        }
    return false;
}
