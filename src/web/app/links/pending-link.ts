/** What a link brings, on its way from the page that asked the visitor to the page in the link's profile. */
import type { DBSchema } from "idb";
import { briefDatabase } from "../../../shared/browser/brief-database";
import { linkProfile } from "../../../shared/browser/profile";
import type { LinkContent } from "../../../course/links/read-source";

/** `command`: only if the visitor has agreed to it. `written`: the workspace has the files that the browser stores. */
export type PendingLink = LinkContent & { command?: string | undefined; written?: boolean };

/** Bytes instead of a Blob, which Safari's private windows cannot store. */
type Stored = Exclude<PendingLink, { course: Blob }> | { course: ArrayBuffer };

interface Schema extends DBSchema {
    pending: { key: string; value: Stored };
}

const KEY = "link";

const database = (id: string) =>
    briefDatabase<Schema>("drydock-link", 1, created => void created.createObjectStore("pending"), linkProfile(id));

export async function holdLink(id: string, link: PendingLink): Promise<void> {
    const stored = "course" in link ? { course: await link.course.arrayBuffer() } : link;
    await database(id)(opened => opened.put("pending", stored, KEY));
}

export async function heldLink(id: string): Promise<PendingLink | undefined> {
    const stored = await database(id)(opened => opened.get("pending", KEY));
    return stored && "course" in stored ? { course: new Blob([stored.course]) } : stored;
}

export const releaseLink = (id: string): Promise<void> => database(id)(opened => opened.delete("pending", KEY));
