/** Brings the stored files in line with what the student wants and with the site's current version. One tab at a time runs this. */
import { abortable } from "../../shared/async/abort";
import { inParallel } from "../../shared/async/parallel";
import { noRoom } from "./errors";
import type { FileStore } from "./file-store";
import { CONFIG_FILE } from "./paths";
import * as plans from "./plan";
import { manifestPath, Planner, type LessonNeeds } from "./planner";
import type { Records } from "./records";
import type { SiteFiles } from "./site-files";

/** The service worker with the page's scripts. `entry`: the entry chunk of a build. */
export interface Shell {
    /** Resolves when the active worker has all scripts of that build. */
    install(entry: string): Promise<void>;
    /** Deletes the scripts of other builds. False, and nothing is deleted, if any tab may still need an earlier version. */
    tidy(entry: string): Promise<boolean>;
    remove(): Promise<void>;
}

export interface Lessons {
    /** undefined: the lesson is gone. `build`: also waits until the server has its packs. */
    needs(id: string, options: { build: boolean }): Promise<Omit<LessonNeeds, "id" | "bases"> | undefined>;
    /** The base of each checkpoint in this browser, and of those from which `wanted` lessons resume. */
    checkpoints(wanted: readonly string[]): Promise<{ lesson: string; base: string }[]>;
}

export interface SyncParts {
    files: SiteFiles;
    store: FileStore;
    records: Records;
    shell: Shell;
    lessons: Lessons;
    /** The languages whose translations of lessons are stored too. */
    languages(): Promise<string[]>;
    /** Bytes that the browser still allows; undefined if it does not tell. */
    freeBytes(): Promise<number | undefined>;
}

export interface SyncEvents {
    /** Bytes. `update`: lessons that are ready get a new version. */
    progress(progress: { done: number; total: number; update: boolean }): void;
    ready(plan: plans.Plan): void;
}

/** Of the six connections that a browser opens to a host, the VM keeps two. */
const LANES = 4;

/** Bytes that a download leaves free: progress and checkpoints share its quota, and matter more. */
const RESERVE = 100_000_000;

/** A plan for these lessons, without those that are gone. */
export async function survey(
    { files, lessons, languages }: SyncParts,
    ids: readonly string[],
    signal: AbortSignal,
): Promise<plans.Plan> {
    const checkpoints = await checkpointsOf(lessons, ids);
    const planner = await Planner.open(files, basesOf(checkpoints), await languages(), signal);
    return planner.plan(await needsOf(lessons, ids, checkpoints, { build: false }));
}

type Checkpoints = Awaited<ReturnType<Lessons["checkpoints"]>>;

const checkpointsOf = async (lessons: Lessons, ids: readonly string[]): Promise<Checkpoints> =>
    (await lessons.checkpoints(ids)).filter(({ lesson }) => ids.includes(lesson));

const basesOf = (checkpoints: Checkpoints): string[] => [...new Set(checkpoints.map(({ base }) => base))].sort();

async function needsOf(
    lessons: Lessons,
    ids: readonly string[],
    checkpoints: Checkpoints,
    options: { build: boolean },
): Promise<LessonNeeds[]> {
    const found = await inParallel(LANES, ids, async id => {
        const needs = await lessons.needs(id, options);
        return needs ? [{ ...needs, id, bases: basesOf(checkpoints.filter(({ lesson }) => lesson === id)) }] : [];
    });
    return found.flat();
}

/** Deletes what only lessons outside `wanted` need. Works without a network. */
export async function dropUnwanted({ records, store }: SyncParts, wanted: readonly string[]): Promise<void> {
    const stored = { ready: await records.read("ready"), next: await records.read("next") };
    if (Object.values(stored).every(plan => plans.lessonsOf(plan).every(id => wanted.includes(id)))) return;
    const [ready, next] = Object.values(stored).map(plan => plan && plans.restricted(plan, wanted));
    await records.write("ready", ready && { ...ready, leftovers: true }); // in case the tab closes before the files are gone
    await records.write("next", next);
    await store.keepOnly([...plans.allFiles(ready), ...plans.allFiles(next)]);
}

/** Deletes what an update has left behind, and bases whose last checkpoint is gone. */
export async function tidy({ records, store, shell, lessons }: SyncParts): Promise<void> {
    const ready = await records.read("ready");
    if (!ready || (await records.read("next"))) return;
    const used = plans.withoutUnusedBases(ready, basesOf(await lessons.checkpoints([])).map(manifestPath));
    const isTidy = !ready.leftovers && Object.keys(used.groups).length === Object.keys(ready.groups).length;
    if (isTidy || !(await shell.tidy(ready.entry))) return;
    await records.write("ready", { ...used, leftovers: true });
    await store.keepOnly(plans.allFiles(used));
    await records.write("ready", { ...used, leftovers: false });
}

/**
 * Lessons that are ready switch to the site's current version together, once all of it is stored. Further lessons become
 * ready one by one. Rejects with "offline.unreachable", "offline.bad-file" or "offline.no-room", among others.
 */
export async function download(
    parts: SyncParts,
    wanted: readonly string[],
    events: SyncEvents,
    signal: AbortSignal,
): Promise<void> {
    const { files, records, lessons } = parts;
    const before = await records.read("ready");
    const checkpoints = await checkpointsOf(lessons, wanted);
    const bases = basesOf(checkpoints);
    const languages = await parts.languages();
    const asked = [...wanted, ...bases, ...languages.map(tag => `language ${tag}`)];
    let planner = await Planner.open(files, bases, languages, signal);
    if (before?.id === planner.id && asked.every(one => before.asked.includes(one))) {
        await records.write("next", undefined);
        // another program on this port may have replaced the worker
        return installShell(parts, before.entry, signal);
    }
    const needs = await abortable(needsOf(lessons, wanted, checkpoints, { build: true }), signal);
    planner = await Planner.open(files, bases, languages, signal); // the server may have built packs meanwhile
    const plan = await planner.plan(needs);
    try {
        await records.write("next", plan);
        await storeFiles(parts, { ...plan, asked: [...plan.asked, ...asked] }, before, events, signal);
        await records.write("next", undefined);
    } catch (thrown) {
        if (!(thrown instanceof DOMException && thrown.name === "QuotaExceededError")) throw thrown;
        // a full storage could not save the student's work either
        await records.write("next", undefined);
        await parts.store.keepOnly(plans.allFiles(await records.read("ready")));
        throw noRoom(undefined, thrown);
    }
}

/** A worker that fails to install does not say why, so the server is asked whether it was the connection. */
async function installShell(
    { files, shell }: Pick<SyncParts, "files" | "shell">,
    entry: string,
    signal: AbortSignal,
): Promise<void> {
    try {
        await abortable(shell.install(entry), signal);
    } catch {
        await files.describe(CONFIG_FILE, signal);
        await abortable(shell.install(entry), signal);
    }
}

async function storeFiles(
    { files, store, records, shell, freeBytes }: SyncParts,
    plan: plans.Plan,
    before: plans.Plan | undefined,
    events: SyncEvents,
    signal: AbortSignal,
): Promise<void> {
    const stored = await store.keys();
    const missingFor = (lessons: readonly string[]): plans.PlannedFile[] => {
        const byKey = new Map<string, plans.PlannedFile>();
        // the first path wins: later ones may be further names that only this plan has for it
        for (const file of plans.filesFor(plan, lessons)) {
            const key = store.keyOf(file);
            if (!stored.has(key) && !byKey.has(key)) byKey.set(key, file);
        }
        return [...byKey.values()];
    };
    const all = plans.lessonsOf(plan);
    const ready = all.filter(id => plans.lessonsOf(before).includes(id));
    const missing = plans.bytesOf(missingFor(all)) + (before?.entry === plan.entry ? 0 : plan.shellBytes);
    const free = await freeBytes();
    if (free !== undefined && missing > 0 && missing + RESERVE > free)
        throw noRoom({ needed: missing + RESERVE, free });

    const isUpdate = before !== undefined && before.id !== plan.id;
    const total = isUpdate ? missing : plans.bytesOf(plans.filesFor(plan, all)) + plan.shellBytes;
    let done = total - missing;
    const advance = (bytes: number): void =>
        events.progress({ done: Math.min(total, (done += bytes)), total, update: isUpdate });
    advance(0);
    await installShell({ files, shell }, plan.entry, signal);
    if (before?.entry !== plan.entry) advance(plan.shellBytes);

    for (const added of [[], ...all.filter(id => !ready.includes(id)).map(id => [id])]) {
        ready.push(...added);
        await inLanes(missingFor(ready), signal, async (file, signal) => {
            const { content, headers } = await files.verified(file, signal);
            await store.put(file, content, headers);
            stored.add(store.keyOf(file));
            advance(file.bytes);
        });
        const whole = {
            ...plans.withBasesOf(plans.restricted(plan, ready), before),
            leftovers: isUpdate || before?.leftovers,
        };
        await records.write("ready", whole);
        events.ready(whole);
    }
}

/** The first failure aborts the other lanes. Settles only when all have ended, so that nothing is written afterwards. */
async function inLanes<T>(
    items: readonly T[],
    outer: AbortSignal,
    work: (item: T, signal: AbortSignal) => Promise<void>,
): Promise<void> {
    const failed = new AbortController();
    const signal = AbortSignal.any([outer, failed.signal]);
    await inParallel(LANES, items, async item => {
        if (!signal.aborted) await work(item, signal).catch((thrown: unknown) => failed.abort(thrown));
    });
    signal.throwIfAborted();
}
