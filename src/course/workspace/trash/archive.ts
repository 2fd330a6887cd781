/** Files, folders and links with their modes, as the workspace's store holds them under one key. */
import * as v from "valibot";
import { adviceFor } from "../../../shared/advice";
import { concatBytes, decodeText, encodeText } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import type { WorkspaceStore } from "../../../shared/storage/stores";
import { msg } from "../../../shared/i18n/message";
import { isScript } from "../saved-files";

/** Without `mode`, an existing file or folder keeps its own. A file without `bytes` was too large to be copied. */
export type ArchiveEntry =
    | { kind: "file"; path: string; mode?: number | undefined; bytes: Uint8Array | undefined }
    | { kind: "folder"; path: string; mode?: number | undefined }
    | { kind: "link"; path: string; target: string };

export interface Archive {
    entries: readonly ArchiveEntry[];
    /** Paths that did not exist before the change that this archive undoes. */
    added: readonly string[];
}

const FORMAT = 1;

/** Wider than `isPath`: a program in the guest may give a file any name. */
const path = v.pipe(
    v.string(),
    v.check(text => text.split("/").every(part => !["", ".", ".."].includes(part))),
);
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const mode = v.optional(v.pipe(count, v.maxValue(0o7777)));

/** The files' contents follow this line of JSON, in its order. */
const manifestSchema = v.object({
    format: v.literal(FORMAT),
    entries: v.array(
        v.variant("kind", [
            v.object({ kind: v.literal("file"), path, mode, size: v.optional(count) }),
            v.object({ kind: v.literal("folder"), path, mode }),
            v.object({ kind: v.literal("link"), path, target: v.string() }),
        ]),
    ),
    added: v.array(path),
});

export const fileEntries = (files: ReadonlyMap<string, Uint8Array>): ArchiveEntry[] =>
    [...files].map(([path, bytes]) => ({ kind: "file", path, bytes }));

/** The mode that a file or folder gets if nothing else is known. */
export const usualMode = (entry: ArchiveEntry): number =>
    entry.kind === "file" && entry.bytes && !isScript(entry.bytes) ? 0o644 : 0o755;

export const modeOf = (entry: ArchiveEntry): number =>
    (entry.kind === "link" ? undefined : entry.mode) ?? usualMode(entry);

export const hasUsualMode = (entry: ArchiveEntry): boolean => modeOf(entry) === usualMode(entry);

export const contentsOf = (entries: readonly ArchiveEntry[]): Uint8Array[] =>
    entries.flatMap(entry => (entry.kind === "file" && entry.bytes ? [entry.bytes] : []));

/** One write, so that a reload never leaves half an archive. */
export async function saveArchive(store: WorkspaceStore, key: string, { entries, added }: Archive): Promise<void> {
    const listed = entries.map(entry =>
        entry.kind === "file" ? { ...entry, bytes: undefined, size: entry.bytes?.byteLength } : entry,
    );
    const manifest = encodeText(`${JSON.stringify({ format: FORMAT, entries: listed, added })}\n`);
    await store.put(key, "archive", concatBytes([manifest, ...contentsOf(entries)]));
}

/** undefined if there is none. Rejects with "workspace.archive-unreadable". */
export async function loadArchive(store: WorkspaceStore, key: string): Promise<Archive | undefined> {
    const stored = await store.load(key);
    if (!stored) return undefined;
    try {
        return parseArchive(v.parse(v.instance(Uint8Array), stored.get("archive")));
    } catch (thrown) {
        throw new DrydockError(
            "workspace.archive-unreadable",
            msg("The saved copy of these files is damaged, or a newer version of Drydock wrote it."),
            adviceFor({
                page: msg("Nothing has changed. Reload the page to get the newest version."),
                commandLine: "Nothing has changed. Update Drydock.",
            }),
            { cause: thrown },
        );
    }
}

function parseArchive(stored: Uint8Array): Archive {
    let offset = stored.indexOf(0x0a) + 1;
    const manifest = v.parse(manifestSchema, JSON.parse(decodeText(stored.subarray(0, offset))));
    const entries = manifest.entries.map((entry): ArchiveEntry => {
        if (entry.kind !== "file") return entry;
        const { size, ...file } = entry;
        return { ...file, bytes: size === undefined ? undefined : stored.slice(offset, (offset += size)) };
    });
    if (offset !== stored.byteLength) throw new RangeError(`Expected ${offset} bytes, found ${stored.byteLength}.`);
    return { entries, added: manifest.added };
}
