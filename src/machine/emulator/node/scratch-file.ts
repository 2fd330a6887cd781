import { randomUUID } from "node:crypto";
import { ftruncateSync, openSync, readSync, writeSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ScratchFile } from "../disk/slab-store";

/** A file without a name, which goes when the thread ends. */
export async function openScratchFile(): Promise<ScratchFile> {
    const path = join(tmpdir(), `drydock-disk-${randomUUID()}`);
    const file = openSync(path, "wx+", 0o600);
    await rm(path);
    return {
        read: (bytes, { at }) => readSync(file, bytes, 0, bytes.length, at),
        write: (bytes, { at }) => writeSync(file, bytes, 0, bytes.length, at),
        truncate: bytes => ftruncateSync(file, bytes),
    };
}
