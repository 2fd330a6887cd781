/** Reads entries of the workspace into an archive, within the limits. */
import type { Listing } from "../workspace";
import type { ArchiveEntry } from "./archive";
import { TRASH_LIMITS } from "./trash";

export type ListedEntry = Listing["entries"][number];

export interface Copy {
    entries: ArchiveEntry[];
    /** Over the limits, or neither file, folder nor link. */
    skipped: ListedEntry[];
}

/** `known`: contents that the browser has. They need no request to the guest, and are always copied. */
export async function copyEntries(
    wanted: readonly ListedEntry[],
    listing: Listing,
    known: ReadonlyMap<string, Uint8Array>,
): Promise<Copy> {
    const copy: Copy = { entries: [], skipped: [] };
    const inGuest: ListedEntry[] = [];
    let room = TRASH_LIMITS.itemBytes;
    for (const entry of wanted) {
        const { kind, path, mode, size } = entry;
        const bytes = kind === "file" ? known.get(path) : undefined;
        if (kind === "folder") copy.entries.push({ kind, path, mode });
        else if (bytes?.byteLength === size) {
            copy.entries.push({ kind: "file", path, mode, bytes });
            room -= size;
        } else if (kind === "file" || (kind === "link" && listing.readLinks)) inGuest.push(entry);
        else copy.skipped.push(entry);
    }
    // the student's own files are nearer the top than installed packages
    const depth = ({ path }: ListedEntry): number => path.split("/").length;
    inGuest.sort((one, other) => depth(one) - depth(other) || one.size - other.size);
    const links: string[] = [];
    let requests = 0;
    for (const entry of inGuest) {
        const { kind, path, mode, size } = entry;
        if (size > room || ++requests > TRASH_LIMITS.fromGuest) copy.skipped.push(entry);
        else if (kind === "link") links.push(path);
        else {
            const bytes = await listing.read(path, TRASH_LIMITS.itemBytes);
            copy.entries.push({ kind: "file", path, mode, bytes });
            room -= bytes.byteLength;
        }
    }
    const targets = links.length > 0 ? await listing.readLinks!(links) : [];
    copy.entries.push(...links.map((path, index) => ({ kind: "link" as const, path, target: targets[index]! })));
    return copy;
}
