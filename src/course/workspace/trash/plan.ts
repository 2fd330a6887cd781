/** Compares the workspace with what it should hold. Whatever is already right stays untouched, as containers may have it mounted. */
import { sameBytes } from "../../../shared/bytes/same-bytes";
import { foldersAbove } from "../saved-files";
import type { Listing } from "../workspace";
import type { ArchiveEntry } from "./archive";
import type { ListedEntry } from "./copy-entries";

export interface Plan {
    /** What is removed or overwritten. */
    displaced: ListedEntry[];
    /** The topmost paths to remove. */
    remove: string[];
    /** Folders come before their content. */
    write: ArchiveEntry[];
    /** Paths that do not exist yet. */
    added: string[];
}

export interface Goal {
    /** Of two entries with one path, the later counts. */
    entries: readonly ArchiveEntry[];
    /** Whether to remove a path that `entries` lacks. A folder stays while anything in it does. */
    removes(path: string): boolean;
}

/** `known`: contents that the browser has. */
export async function planChange(goal: Goal, listing: Listing, known: ReadonlyMap<string, Uint8Array>): Promise<Plan> {
    const wanted = withFolders(goal.entries);
    const present = new Map(listing.entries.map(entry => [entry.path, entry]));
    const inTheWay = (path: string): boolean => wanted.has(path) && wanted.get(path)!.kind !== present.get(path)?.kind;
    const staying = new Set<string>();
    for (const path of present.keys()) {
        const above = foldersAbove(path);
        if (inTheWay(path) || above.some(inTheWay) || (!wanted.has(path) && goal.removes(path))) continue;
        for (const one of [path, ...above]) staying.add(one);
    }
    const displaced = listing.entries.filter(({ path }) => !staying.has(path));
    const remove = displaced.map(({ path }) => path).filter(path => foldersAbove(path).every(one => staying.has(one)));

    const write: ArchiveEntry[] = [];
    for (const entry of wanted.values()) {
        const old = staying.has(entry.path) ? present.get(entry.path) : undefined;
        if (entry.kind === "file" && !entry.bytes) continue;
        if (old && (await isSame(entry, old, listing, known))) continue;
        if (old) displaced.push(old);
        write.push(entry);
    }
    return { displaced, remove, write, added: write.map(({ path }) => path).filter(path => !present.has(path)) };
}

function withFolders(entries: readonly ArchiveEntry[]): Map<string, ArchiveEntry> {
    const all = new Map<string, ArchiveEntry>();
    for (const entry of entries) {
        for (const path of foldersAbove(entry.path).reverse())
            if (all.get(path)?.kind !== "folder") all.set(path, { kind: "folder", path });
        all.set(entry.path, entry);
    }
    return new Map([...all].filter(([path]) => foldersAbove(path).every(one => all.get(one)?.kind === "folder")));
}

async function isSame(
    entry: ArchiveEntry,
    { path, mode, size }: ListedEntry,
    listing: Listing,
    known: ReadonlyMap<string, Uint8Array>,
): Promise<boolean> {
    if (entry.kind === "link") return (await listing.readLinks?.([path]))?.[0] === entry.target;
    if ((entry.mode ?? mode) !== mode) return false;
    if (entry.kind === "folder") return true;
    return (
        entry.bytes?.byteLength === size && sameBytes(entry.bytes, known.get(path) ?? (await listing.read(path, size)))
    );
}
