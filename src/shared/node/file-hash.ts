import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";

/** What identifies a file's content. */
export interface Fingerprint {
    bytes: number;
    sha256: string;
}

export const fingerprintOf = (content: Uint8Array): Fingerprint => ({
    bytes: content.byteLength,
    sha256: createHash("sha256").update(content).digest("hex"),
});

/** False also if there is no such file. */
export async function hasContent(file: string, { bytes, sha256 }: Fingerprint): Promise<boolean> {
    const found = await stat(file).catch(() => undefined); // missing
    if (!found?.isFile() || found.size !== bytes) return false;
    const hash = createHash("sha256");
    for await (const chunk of createReadStream(file) as AsyncIterable<Buffer>) hash.update(chunk);
    return hash.digest("hex") === sha256;
}
