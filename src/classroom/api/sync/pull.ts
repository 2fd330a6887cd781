/** Brings what a student did in a lesson on other computers into this browser. It loses neither side's changes. */
import { fromBase64 } from "../../../shared/bytes/bytes";
import { LIMITS } from "../limits";
import { mergeProgress } from "../../../course/runner/progress/merge-progress";
import { conflictPath, type FileEntry, type SavedFile, type SavedProgress } from "../work";
import type { TranscriptEntry } from "../../../course/runner/transcript";
import { foldersAbove } from "../../../course/workspace/saved-files";
import { entryKey, fileDigest, progressDigest } from "./digests";
import type { Exchange } from "./exchange";
import type { Agreed } from "./ledger";

export interface PullOptions {
    /** The files that the lesson starts with. One that is still the same is nobody's work, and gives way. */
    start?: ReadonlyMap<string, Uint8Array> | undefined;
    /**
     * Both sides have changed `path`, or one has a file where the other has a folder. This browser's version keeps the
     * name, and the other is now at `copy`.
     */
    onConflict?: ((path: string, copy: string) => void) | undefined;
}

/** Rejects as the client and the stores do. What it has done by then is consistent. */
export async function pull(exchange: Exchange, options: PullOptions = {}): Promise<void> {
    const { client, ledger, work, signal } = exchange;
    const remote = await client.call("load", { lesson: work.lesson }, signal);
    await forgetLost(exchange);
    if (hasGoneBack(await ledger.read(work.lesson), remote.transcript))
        await ledger.update(work.lesson, agreed => {
            delete agreed.progress;
            agreed.files.clear();
            agreed.entries.clear();
            agreed.recordings.clear();
        });
    await pullProgress(exchange, remote.progress);
    await pullFiles(exchange, remote.files, options);
    await pullEntries(exchange, remote.transcript);
}

/** What the browser has lost was not deleted by the student, and must not be deleted on the server. */
export async function forgetLost({ ledger, work }: Pick<Exchange, "ledger" | "work">): Promise<void> {
    const [progress, files] = await Promise.all([work.progress(), work.files()]);
    await ledger.update(work.lesson, agreed => {
        if (!progress) delete agreed.progress;
        for (const known of [agreed.files, agreed.unconfirmed])
            for (const path of known.keys()) if (!files || (files.has(path) && !files.get(path))) known.delete(path);
    });
}

/**
 * The server drops only the oldest entries. If it lacks the newest that it confirmed, its folder was restored from a
 * backup, and its older work must not pass for a change made on another computer.
 */
function hasGoneBack({ entries }: Agreed, remote: readonly TranscriptEntry[]): boolean {
    const newest = [...entries].sort((one, other) => parseFloat(one) - parseFloat(other)).at(-1);
    return newest !== undefined && !remote.some(entry => entryKey(entry) === newest);
}

async function pullProgress({ ledger, work }: Exchange, remote: SavedProgress | null): Promise<void> {
    const { progress: base } = await ledger.read(work.lesson);
    if (!remote) return ledger.update(work.lesson, agreed => void delete agreed.progress);
    if (base?.revision === remote.revision) return;
    const own = await work.progress();
    const isUnchanged = !own || (base !== undefined && base.revision !== null && base.digest === progressDigest(own));
    const next = isUnchanged ? remote.progress : mergeProgress(remote.progress, own, "incoming");
    // only if need be: an open lesson drops its running checks
    if (!own || progressDigest(next) !== progressDigest(own)) await work.setProgress(next);
    const progress = { revision: remote.revision, digest: progressDigest(remote.progress) };
    await ledger.update(work.lesson, agreed => void (agreed.progress = progress));
}

async function pullFiles(exchange: Exchange, remote: readonly FileEntry[], options: PullOptions): Promise<void> {
    const { client, ledger, work, signal } = exchange;
    const { lesson } = work;
    const agreed = await ledger.read(lesson);
    const onServer = new Set(remote.map(({ path }) => path));
    const deleted = [...agreed.files].filter(([path]) => !onServer.has(path));
    const files = await work.files();
    for (const [path, { digest }] of deleted) {
        const own = files?.get(path);
        if (own && fileDigest(own) === digest) await work.setFile(path, undefined);
    }
    await ledger.update(lesson, now => deleted.forEach(([path]) => now.files.delete(path)));

    let wanted = remote.filter(one => one.revision !== agreed.files.get(one.path)?.revision).map(({ path }) => path);
    while (wanted.length > 0) {
        const paths = wanted.slice(0, LIMITS.filesPerRequest);
        const loaded = await client.call("files", { lesson, paths }, signal);
        await takeFiles(exchange, loaded.files, onServer, options);
        wanted = [...loaded.remaining, ...wanted.slice(paths.length)];
    }
}

/** The files that keep one from being at `path`: one in place of a folder above it, or those in a folder of its name. */
function inTheWay(path: string, files: readonly string[]): string[] {
    const above = foldersAbove(path);
    return files.filter(one => above.includes(one) || one.startsWith(`${path}/`));
}

/** Numbers `name`, which is `path` or a folder above it, so that the files of one folder stay together. */
function copyPath(path: string, name: string, files: readonly string[]): string {
    const rest = path.slice(name.length);
    return conflictPath(name, one => files.includes(one + rest) || inTheWay(one + rest, files).length > 0) + rest;
}

async function takeFiles(
    { ledger, work }: Exchange,
    loaded: readonly SavedFile[],
    onServer: ReadonlySet<string>,
    { start, onConflict }: PullOptions,
): Promise<void> {
    const agreed = await ledger.read(work.lesson);
    const files = new Map(await work.files());
    const digestOf = (bytes: Uint8Array | undefined) => bytes && fileDigest(bytes);
    const here = () => [...files.keys(), ...work.unstored()];
    const isStartFile = (path: string) =>
        !agreed.files.has(path) && start?.has(path) && digestOf(files.get(path)) === digestOf(start.get(path));
    async function setFile(path: string, bytes: Uint8Array | undefined): Promise<void> {
        await work.setFile(path, bytes);
        if (bytes) files.set(path, bytes);
        else files.delete(path);
    }
    const taken: Agreed["files"] = new Map();
    for (const { path, content, revision } of loaded) {
        const bytes = fromBase64(content);
        const [theirs, ours, base] = [fileDigest(bytes), digestOf(files.get(path)), agreed.files.get(path)?.digest];
        const cameFromHere = theirs === base || agreed.unconfirmed.get(path)?.includes(theirs);
        const original = digestOf(start?.get(path));
        if (theirs !== ours && !cameFromHere) {
            const obstacles = inTheWay(path, here());
            if ((ours === undefined || ours === (base ?? original)) && obstacles.every(isStartFile)) {
                for (const obstacle of obstacles) await setFile(obstacle, undefined);
                await setFile(path, bytes);
            } else if (theirs !== original) {
                const name = obstacles.find(one => path.startsWith(`${one}/`)) ?? path;
                const copy = copyPath(path, name, [...here(), ...onServer]);
                await setFile(copy, bytes);
                onConflict?.(path, copy);
            }
        }
        taken.set(path, { revision, digest: theirs });
    }
    await ledger.update(work.lesson, now => {
        for (const [path, file] of taken) {
            now.files.set(path, file);
            now.unconfirmed.delete(path);
        }
    });
}

async function pullEntries({ ledger, work }: Exchange, remote: readonly TranscriptEntry[]): Promise<void> {
    const here = new Set((await work.entries()).map(entryKey));
    const missing = remote.filter(entry => !here.has(entryKey(entry)));
    if (missing.length > 0) await work.addEntries(missing);
    await ledger.update(work.lesson, agreed => {
        agreed.entries = new Set([...remote.map(entryKey), ...[...agreed.entries].filter(key => here.has(key))]);
    });
}
