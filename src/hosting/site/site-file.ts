/** site.json: what a site consists of. It is written last. The page reads it too, so nothing here needs Node. */
import * as v from "valibot";
import { DrydockError } from "../../shared/errors";

export const SITE_FILE = "site.json";
export const SITE_FORMAT = 1;

/** Relative to the site, with "/" between folders, not percent-encoded. It cannot lead out of the site on any system. */
export const isSitePath = (path: string): boolean =>
    path.split("/").every(part => /^[^\\:\p{Cc}]+$/u.test(part) && !/^[. ]+$/.test(part));

const path = v.pipe(v.string(), v.check(isSitePath, "not a path inside the site"));
const name = v.pipe(v.string(), v.regex(/^[a-z0-9-]+$/));

/** Size and hash are those of the stored bytes: for a split file, of its pointer (src/shared/bytes/split-file.ts). */
const stored = v.object({
    bytes: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
    sha256: v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)),
    /** Only for a split file: the paths of its parts in order, which are listed as files too. */
    parts: v.optional(v.array(path)),
});

const schema = v.object({
    format: v.literal(SITE_FORMAT),
    /** A hash of `files`: it changes when anything that the site publishes does. */
    id: v.string(),
    /** Of the Drydock that wrote it. */
    version: v.string(),
    /** The id in vm/image.json. */
    image: v.string(),
    packs: v.array(name),
    /** Ids of the courses beside Drydock's own. */
    courses: v.array(name),
    /** Every file of this version of the site, except site.json. */
    files: v.record(path, stored),
    /** Files of earlier versions, kept for open tabs and checkpoints. `since`: when it left `files` (ISO 8601). */
    earlier: v.record(path, v.object({ ...stored.entries, since: v.pipe(v.string(), v.isoTimestamp()) })),
});

export type StoredFile = v.InferOutput<typeof stored>;
export type SiteFile = v.InferOutput<typeof schema>;

/** Throws "site.newer" or "site.damaged". */
export function parseSiteFile(text: string): SiteFile {
    let format: number | undefined;
    try {
        const value: unknown = JSON.parse(text);
        ({ format } = v.parse(v.object({ format: v.number() }), value));
        return v.parse(schema, value);
    } catch (thrown) {
        if (format !== undefined && format > SITE_FORMAT)
            throw new DrydockError(
                "site.newer",
                `${SITE_FILE} has format ${format}, which needs a newer Drydock.`,
                "Upgrade Drydock.",
            );
        throw new DrydockError(
            "site.damaged",
            `${SITE_FILE} is damaged, or is not Drydock's.`,
            "Write the site into an empty folder with `drydock site`.",
            { cause: thrown },
        );
    }
}
