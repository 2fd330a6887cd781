/** Removes builds that nobody uses any more. A base goes only on request, since students' checkpoints need it. */
import { readdir, rm, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { cacheFolder, stagesFolder } from "../../../shared/node/cache";
import { clusterBaseIds } from "../../store/cluster-bases";
import { imagesInUse } from "../../store/current-image";
import { manifestIn, storedImages } from "../../store/stored-images";
import { baseIdOf } from "../../../machine/image/base";
import { poolFolder } from "../pins/archive/pool";
import { tryBuildLock } from "./build-lock";
import { removeOutput } from "./stage";

/** How many outputs of each stage a build leaves in the cache: going back to an earlier commit then costs nothing. */
const KEPT_STAGES = 3;

/** Milliseconds for which a superseded image stays: a command that started on it may still be reading it. */
const GRACE = 24 * 3600_000;

/** Milliseconds for which a downloaded package stays unused before `prune` takes it: Debian's point releases are two months apart. */
const KEPT_DOWNLOADS = 60 * 24 * 3600_000;

export interface StoredBase {
    id: string;
    isBare: boolean;
    /** When an image with it last became current, in milliseconds since 1970. */
    used: number;
    inUse: boolean;
}

interface MainBase extends StoredBase {
    /** Of the images on it, the most recently used first. */
    folders: string[];
    /** Those of them that nothing needs any more. */
    superseded: string[];
    /** Those that these images have. One goes with the last main base that lists it. */
    bareBases: StoredBase[];
    /** Ids of the clusters' own bases that these images have. */
    clusterBases: string[];
}

export interface Pruning {
    /** Checkpoints that were saved on these will no longer resume. */
    lost: StoredBase[];
    kept: StoredBase[];
    folders: string[];
    /** Chunks of the pool that no image needs afterwards, and old downloads. */
    chunks: string[];
    /** What the disk gains. */
    bytes: number;
}

/** What goes if the bases in use stay, and the `keep` most recently used bases and outputs of each stage. */
export async function planPruning(keep: number): Promise<Pruning> {
    const bases = await storedBases();
    const kept = bases.filter((base, place) => place < keep || base.inUse);
    const lost = bases.filter(base => !kept.includes(base));
    const folders = [
        ...lost.flatMap(base => base.folders),
        ...kept.flatMap(base => base.superseded),
        ...(await oldStages(keep)),
    ];
    const keptBare = bareBasesOf(kept);
    const lostBare = bareBasesOf(lost).filter(({ id }) => !keptBare.some(one => one.id === id));
    return { lost: [...lost, ...lostBare], kept: [...kept, ...keptBare], folders, ...(await freedBy(folders)) };
}

/** Each once, with its latest use. */
function bareBasesOf(bases: readonly MainBase[]): StoredBase[] {
    const all = bases.flatMap(base => base.bareBases).sort((one, other) => other.used - one.used);
    return all
        .filter((base, place) => all.findIndex(({ id }) => id === base.id) === place)
        .map(base => ({ ...base, inUse: all.some(({ id, inUse }) => id === base.id && inUse) }));
}

export async function prune({ folders, chunks }: Pick<Pruning, "folders" | "chunks">): Promise<void> {
    for (const path of [...folders, ...chunks]) {
        const held = await tryBuildLock(basename(path, ".part"));
        if (!held) continue; // a build is writing it
        const isOutput = dirname(path) === stagesFolder() && !path.endsWith(".part");
        await (isOutput ? removeOutput(path) : rm(path, { recursive: true, force: true })).finally(() => held.close());
    }
}

/** What each build does at its end. Every base stays. */
export async function tidy(): Promise<void> {
    const superseded = (await storedBases()).flatMap(base => base.superseded);
    await prune({ folders: [...superseded, ...(await oldStages(KEPT_STAGES))], chunks: [] });
}

/** The most recently used first. */
async function storedBases(): Promise<MainBase[]> {
    const inUse = await imagesInUse();
    const bases = new Map<string, MainBase>();
    /** For each base, when the image that followed this one was assembled. */
    const successor = new Map<string, number>();
    for (const { id, folder, used, created } of await storedImages()) {
        const manifest = await manifestIn(folder);
        const baseId = manifest ? baseIdOf(manifest) : id;
        const base = bases.get(baseId) ?? {
            id: baseId,
            isBare: false,
            used,
            inUse: false,
            folders: [],
            superseded: [],
            bareBases: [],
            clusterBases: [],
        };
        const bareId = manifest?.bareBase && baseIdOf(manifest.bareBase);
        const ofClusters = (await clusterBaseIds(folder)).filter(one => !base.clusterBases.includes(one));
        base.clusterBases.push(...ofClusters);
        const addsBase =
            base.folders.length === 0 ||
            ofClusters.length > 0 ||
            (bareId !== undefined && !base.bareBases.some(one => one.id === bareId));
        // checkpoints name an image from before there were packs by its own id, so no other replaces it
        const replaceable = !addsBase && manifest?.packs !== undefined && !inUse.includes(id);
        if (replaceable && Math.max(used, successor.get(baseId)!) < Date.now() - GRACE) base.superseded.push(folder);
        successor.set(baseId, created);
        base.folders.push(folder);
        if (bareId !== undefined) base.bareBases.push({ id: bareId, isBare: true, used, inUse: inUse.includes(id) });
        base.inUse ||= inUse.includes(id);
        bases.set(baseId, base);
    }
    return [...bases.values()];
}

/** All but the `keep` most recently used outputs of each stage, and what interrupted builds have left. */
async function oldStages(keep: number): Promise<string[]> {
    const names = await readdir(stagesFolder()).catch(() => []); // nothing built yet
    const stages = await Promise.all(
        names.map(async name => {
            const found = await stat(join(stagesFolder(), name)).catch(() => undefined); // finished meanwhile
            return found?.isDirectory() ? [{ name, used: found.mtimeMs }] : [];
        }),
    );
    const seen = new Map<string, number>();
    const old: string[] = [];
    for (const { name } of stages.flat().sort((one, other) => other.used - one.used)) {
        const stage = name.replace(/-[0-9a-f]+$/, ""); // "guest-root-<key>"
        seen.set(stage, (seen.get(stage) ?? 0) + 1);
        if (name.endsWith(".part") || seen.get(stage)! > keep) old.push(join(stagesFolder(), name));
    }
    return old;
}

/** Files are shared through hard links, so one counts only when its last name goes. A chunk has one in the pool. */
async function freedBy(folders: readonly string[]): Promise<Pick<Pruning, "chunks" | "bytes">> {
    const namesLeft = new Map<number, number>();
    let bytes = 0;
    for (const folder of folders.filter(one => !one.endsWith(".part")))
        for (const path of [folder, ...(await filesIn(folder, { withFolders: true }))]) {
            const found = await stat(path);
            const { ino, nlink, blocks } = found;
            // a folder's links are its subfolders, not other names
            namesLeft.set(ino, found.isDirectory() ? 0 : (namesLeft.get(ino) ?? nlink) - 1);
            if (namesLeft.get(ino) === 0) bytes += blocks * 512;
        }
    const chunks: string[] = [];
    for (const path of await filesIn(join(cacheFolder(), "chunks"))) {
        const { ino, nlink, blocks } = await stat(path);
        if ((namesLeft.get(ino) ?? nlink) > 1) continue;
        chunks.push(path);
        bytes += blocks * 512;
    }
    for (const path of await filesIn(poolFolder())) {
        const { mtimeMs, blocks } = await stat(path);
        if (mtimeMs > Date.now() - KEPT_DOWNLOADS || basename(dirname(path)) === "locks") continue;
        chunks.push(path);
        bytes += blocks * 512;
    }
    return { chunks, bytes };
}

async function filesIn(folder: string, { withFolders = false } = {}): Promise<string[]> {
    const entries = await readdir(folder, { recursive: true, withFileTypes: true }).catch(() => []); // nothing built yet
    return entries
        .filter(entry => entry.isFile() || (withFolders && entry.isDirectory()))
        .map(entry => join(entry.parentPath, entry.name));
}
