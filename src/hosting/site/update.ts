/**
 * Brings a folder to a new version of the site while it is being served. All copying comes first and changes nothing that a
 * visitor sees. Then a few renames switch over, each file after those that it names, and site.json last.
 */
import { inParallel } from "../../shared/async/parallel";
import { isFrozenPartOfSite } from "../../shared/domain/frozen-paths";
import { AT_ONCE, type PlannedFile } from "./content";
import { SITE_FILE, SITE_FORMAT, type SiteFile, type StoredFile } from "./site-file";
import { foreignFiles, type SiteFolder } from "./site-folder";
import type { Amount, SiteOptions, WrittenSite } from "./site-options";
import { fingerprintOf } from "../../shared/node/file-hash";

export interface SiteVersion {
    about: Pick<SiteFile, "version" | "image" | "packs" | "courses">;
    files: ReadonlyMap<string, PlannedFile>;
    /** Files that earlier versions need now. */
    forEarlier?: ReadonlyMap<string, PlannedFile>;
    /** Paths at which a file that the host's owner has written or edited stays, in place of Drydock's. */
    optional?: readonly string[];
}

export type Updating = Pick<SiteOptions, "pruneAfterDays" | "progress" | "signal"> & { now?: Date };

/** Files that name others, in the order in which they switch. The page reads unbuilt.json before the lists. */
const LATE = [
    /^vm\/internet\/debian\/dists\//,
    /^vm\/internet\/\w+\/(index|catalogue)\.json$/,
    /^vm\/internet\/unbuilt\.json$/,
    /^vm\/bases\//,
    /^vm\/prepared\/.+(\.point|\/disk\.json)$/,
    /^vm\/image\.json$/,
    /^courses\/[^/]+\/frozen\.lock\.json$/,
    /^(lessons|courses\/[^/]+)\/(index|search)\.json$/,
    /^config\.json$/,
    /^[^/]+\.html$/,
    /^[^/]+\.js$/,
];
const rankOf = (path: string): number => LATE.findIndex(pattern => pattern.test(path));

const DAY = 86_400_000;

/** Rejects with "site.foreign-files" before it changes anything. */
export async function updateSite(
    folder: SiteFolder,
    version: SiteVersion,
    { pruneAfterDays, progress, signal, now = new Date() }: Updating = {},
): Promise<Omit<WrittenSite, "incompleteBases">> {
    const { missing, leftAlone } = await compare(folder, version, signal);
    await folder.announce(missing.map(({ path }) => path));
    const switches: [rank: number, put: () => Promise<void>][] = [];
    let done = 0;
    await inParallel(AT_ONCE, missing, async ({ path, file, isNew }) => {
        signal?.throwIfAborted();
        const put = await folder.stage(path, await file.read());
        if (isNew && rankOf(path) < 0) await put();
        else switches.push([rankOf(path), put]);
        progress?.(++done, missing.length);
    });

    const current = [...version.files].filter(([path]) => !leftAlone.includes(path));
    const files = Object.fromEntries(current.map(([path, file]) => [path, stored(file)]));
    const earlier = await earlierFiles(folder, version, now);
    signal?.throwIfAborted();
    for (const [, put] of switches.sort(([one], [other]) => one - other)) await put();
    const expiry = pruneAfterDays === undefined ? -Infinity : +now - pruneAfterDays * DAY;
    const pruned = await prune(
        folder,
        earlier,
        (path, since) => isWithdrawn(path, version.about.courses) || Date.parse(since) <= expiry,
    );

    const id = fingerprintOf(Buffer.from(JSON.stringify(files))).sha256.slice(0, 20);
    const site: SiteFile = { format: SITE_FORMAT, id, ...version.about, files, earlier: Object.fromEntries(earlier) };
    const list = Buffer.from(`${JSON.stringify(site)}\n`);
    const { sha256 } = fingerprintOf(list);
    // an untouched file is one less to upload
    if ((await folder.found(SITE_FILE))?.sha256 !== sha256) await (await folder.stage(SITE_FILE, list))();
    await folder.finish();
    return {
        site,
        total: amountOf([...Object.values(files), ...earlier.values(), { bytes: list.byteLength }]),
        written: amountOf(missing.map(({ file }) => file)),
        earlier: amountOf([...earlier.values()]),
        pruned: amountOf(pruned),
        leftAlone,
    };
}

/** By content and not by site.json, so that a run also repairs what an interruption or a bad copy has left. */
async function compare(folder: SiteFolder, version: SiteVersion, signal: AbortSignal | undefined) {
    const missing: { path: string; file: PlannedFile; isNew: boolean }[] = [];
    const [leftAlone, foreign]: [string[], string[]] = [[], []];
    await inParallel(AT_ONCE, [...new Map([...(version.forEarlier ?? []), ...version.files])], async ([path, file]) => {
        signal?.throwIfAborted();
        const [found, recorded] = [await folder.found(path), folder.recorded(path)];
        if (found?.sha256 === file.sha256) return;
        const isOthers = found !== undefined && !folder.unfinished.has(path);
        if (isOthers && version.optional?.includes(path) && found.sha256 !== recorded?.sha256) leftAlone.push(path);
        else if (isOthers && !recorded) foreign.push(path);
        else missing.push({ path, file, isNew: !found });
    });
    if (foreign.length > 0) throw foreignFiles(folder.path, foreign.sort());
    return { missing, leftAlone: leftAlone.sort() };
}

type Earlier = Map<string, SiteFile["earlier"][string]>;

/** Drydock's files in the folder that the new version does not have. */
async function earlierFiles(folder: SiteFolder, version: SiteVersion, now: Date): Promise<Earlier> {
    const since = now.toISOString();
    const earlier: Earlier = new Map(Object.entries(folder.previous?.earlier ?? {}));
    for (const [path, file] of Object.entries(folder.previous?.files ?? {})) earlier.set(path, { ...file, since });
    for (const path of [...folder.unfinished].filter(one => !version.files.has(one))) {
        const found = await folder.found(path);
        if (found && found.sha256 !== earlier.get(path)?.sha256) earlier.set(path, { ...found, since });
    }
    for (const [path, file] of version.forEarlier ?? []) earlier.set(path, { ...stored(file), since });
    return new Map([...earlier].filter(([path]) => !version.files.has(path) && folder.has(path)));
}

/**
 * Whether an earlier file must not stay public: a course, lesson or handout that is no longer published. A course that
 * stays keeps its earlier frozen parts, from which a running VM may still read.
 */
const isWithdrawn = (path: string, courses: readonly string[]): boolean =>
    /^(lessons|courses)\//.test(path) && !(isFrozenPartOfSite(path) && courses.includes(path.split("/")[1]!));

/** Removes files from `earlier` and from the folder. A file that somebody has changed is theirs. */
async function prune(
    folder: SiteFolder,
    earlier: Earlier,
    isDue: (path: string, since: string) => boolean,
): Promise<StoredFile[]> {
    const old = [...earlier].filter(([path, { since }]) => isDue(path, since));
    const removed: StoredFile[] = [];
    // a base's manifest first: without it, no checkpoint asks for the base's files
    for (const [path, file] of old.sort(([one], [other]) => rankOf(other) - rankOf(one))) {
        earlier.delete(path);
        if ((await folder.found(path))?.sha256 !== file.sha256) continue;
        await folder.remove(path);
        removed.push(file);
    }
    return removed;
}

const stored = ({ bytes, sha256, parts }: StoredFile): StoredFile => ({ bytes, sha256, ...(parts && { parts }) });

const amountOf = (files: readonly { bytes: number }[]): Amount => ({
    files: files.length,
    bytes: files.reduce((sum, { bytes }) => sum + bytes, 0),
});
