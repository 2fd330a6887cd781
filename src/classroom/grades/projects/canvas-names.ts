/**
 * Canvas renames a file that a student has uploaded before. It puts "-1" to "-7", and then a UUID, before all the extensions
 * (`make_unique_filename` in its attachment.rb). Older versions count on.
 */
import { posix } from "node:path";
import type { Incoming } from "../../../course/workspace/transfer/incoming";
import { decodeText } from "../../../shared/bytes/bytes";
import { indexBy } from "../roster/index-by";
import { isPackage, pathKey, type WantedProject } from "./project-files";

const RENAMED = /^(.+)-(?:([1-9]\d?)|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})((?:\.[a-z][a-z\d]*)*(?:\.[a-z\d]*)?)$/i;

/** Bytes of a file that is searched for the names of the others. */
const SEARCH_LIMIT = 100_000;

function withoutSuffix(name: string): string {
    const [, stem, , extensions] = RENAMED.exec(name) ?? [];
    // ".env" is its own extension, and becomes ".env-1.env"
    return stem === undefined ? name : stem === extensions ? stem : stem + extensions!;
}

/** One student's files, oldest first, under the names that the student gave them. */
export async function withOwnNames(entries: readonly Incoming[], { paths }: WantedProject): Promise<Incoming[]> {
    const known = new Set(paths.map(path => pathKey(posix.basename(path))));
    const namesakes = indexBy(entries, ({ path }) => [withoutSuffix(path)]);
    const texts = await Promise.all(
        entries.map(async entry =>
            entry.kind === "file" && entry.size <= SEARCH_LIMIT && !isPackage(entry)
                ? decodeText(await entry.read())
                : "",
        ),
    );
    const hasOwnNumber = (entry: Incoming): boolean => {
        const { path } = entry;
        if (RENAMED.exec(path)?.[2] === undefined || isPackage(entry)) return false;
        if (known.has(pathKey(path)) || texts.some(text => text.includes(path))) return true;
        return !known.has(pathKey(withoutSuffix(path))) && namesakes.get(withoutSuffix(path))!.length > 1;
    };
    const named = entries.map(entry => (hasOwnNumber(entry) ? entry : { ...entry, path: withoutSuffix(entry.path) }));
    return named.filter(entry => named.findLast(({ path }) => path === entry.path) === entry);
}
