/** The links that a visitor has opened. The work in each is in a profile of its own, and the list is in the visitor's. */
import { deleteDB } from "idb";
import * as v from "valibot";
import { chosenProfile, linkProfile, OPENED_LINK_KEY, profileName, profileStorage } from "../browser/profile";
import { secureContext } from "../browser/secure-context";
import { toHex } from "../bytes/bytes";
import { DrydockError } from "../errors";
import { msg } from "../i18n/message";

const FORMAT = 1;

const recordSchema = v.object({
    format: v.literal(FORMAT),
    /** A hash of the link, by which a second visit finds this copy. */
    digest: v.string(),
    /** The address of its source, or the names of its files. */
    title: v.string(),
    /** The fragment at which it opens: "#/playground". */
    address: v.pipe(v.string(), v.startsWith("#/")),
    /** Milliseconds since 1970. */
    at: v.number(),
});

export type OpenedLink = Omit<v.InferOutput<typeof recordSchema>, "format"> & { id: string };

const visitorStorage = () => profileStorage(chosenProfile());

export const newLinkId = (): string => toHex(crypto.getRandomValues(new Uint8Array(8)));

/** Newest first. A record that is damaged or newer stays where it is, unlisted. Never throws. */
export function openedLinks(): OpenedLink[] {
    try {
        const storage = visitorStorage();
        const links = storage.keys().flatMap(key => {
            if (!key.startsWith(OPENED_LINK_KEY)) return [];
            const record = v.safeParse(v.pipe(v.string(), v.parseJson(), recordSchema), storage.getItem(key));
            if (!record.success) console.warn(`${key} is damaged or newer, and is left alone.`);
            return record.success ? [{ ...record.output, id: key.slice(OPENED_LINK_KEY.length) }] : [];
        });
        return links.sort((one, other) => other.at - one.at);
    } catch (thrown) {
        console.warn("Could not list the links that you opened.", thrown);
        return [];
    }
}

/** Throws where the site's data is blocked. */
export function saveOpenedLink({ id, ...link }: OpenedLink): void {
    visitorStorage().setItem(OPENED_LINK_KEY + id, JSON.stringify({ ...link, format: FORMAT }));
}

/** Deletes everything in the link's profile. Rejects with "link.in-use". */
export async function removeOpenedLink(id: string): Promise<void> {
    const profile = linkProfile(id);
    const isIts = (name: string | undefined): boolean => name?.startsWith(profileName("", profile)) ?? false;
    if ((await secureContext.locks?.query())?.held?.some(({ name }) => isIts(name)))
        throw new DrydockError(
            "link.in-use",
            msg("This link is open in another tab."),
            msg("Close that tab, then try again."),
        );
    const databases = (await indexedDB.databases()).filter(({ name }) => isIts(name));
    await Promise.all(databases.map(({ name }) => deleteDB(name!)));
    await removeFolders(isIts);
    const values = profileStorage(profile);
    for (const key of values.keys()) values.removeItem(key);
    visitorStorage().removeItem(OPENED_LINK_KEY + id);
}

/** Checkpoints and pushed layers are in the origin private file system, where the browser has one. */
async function removeFolders(isIts: (name: string) => boolean): Promise<void> {
    const root = await secureContext.privateFiles?.().catch((thrown: unknown) => void console.warn(thrown));
    if (!root) return;
    const names: string[] = [];
    for await (const name of root.keys()) if (isIts(name)) names.push(name);
    for (const name of names) await root.removeEntry(name, { recursive: true });
}
