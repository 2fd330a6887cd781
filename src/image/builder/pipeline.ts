/** Builds what a request lacks, and makes an image of it and of every other pack in the cache. */
import { setMaxListeners } from "node:events";
import { existsSync } from "node:fs";
import { mkdir, readdir, rm, utimes } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../shared/errors";
import { handBack } from "../../shared/node/hand-back";
import { cacheFolder, imagesFolder } from "../../shared/node/cache";
import { renameWithRetry } from "../../shared/node/rename-with-retry";
import { clusterBaseIds } from "../store/cluster-bases";
import { currentImage, makeCurrent, openImage, type BuiltImage } from "../store/current-image";
import { isClusterCheckpoint } from "../../machine/image/bare-base";
import { PREPARED_FOLDER } from "../../machine/machine";
import { shareFolder } from "./formats/chunks";
import { assemble, describeImage, type ImageContent } from "./packs/assemble";
import { baseOfImage, bestBase } from "./packs/built-bases";
import { CORE, withNeeds } from "./packs/list";
import { renewPins } from "./pins/pins";
import { openAptIn, planImage, type BaseStages, type Plan } from "./plan";
import { withBuildLock } from "./stage-runner/build-lock";
import { tidy } from "./stage-runner/prune";
import { silentReporter, type Reporter } from "./stage-runner/reporter";
import type { Stage, Workshop } from "./stage-runner/stage";

export interface BuildRequest {
    /** Packs beyond the core. */
    packs: readonly string[];
    /**
     * Any base in the cache will do, or else the one without layers. Otherwise its disk has the layers of all large images
     * that are built, which makes their pulls fast, and it is compressed and gets its prefetch list and linked modules: minutes of work.
     */
    anyBase?: boolean;
    /** Rebuild all stages, also those of other packs in the cache. */
    force?: boolean;
    /** Use the lock's versions or fail with "image.version-gone". */
    locked?: boolean;
    /**
     * For a student's request: adds to the current image, whose base, packs and prebuilt checkpoints all stay. Never
     * re-pins: fails with "image.version-gone" if the mirror lacks a version that these packs download, and with
     * "image.outdated" if sources or pins have changed since the current image was built.
     */
    onlyAdd?: boolean;
    /** Also build the bare base, which clusters' prebuilt checkpoints need. */
    bareBase?: boolean;
}

export interface BuildOptions extends BuildRequest {
    report: Reporter;
    signal?: AbortSignal;
    /** Adds to the image's folder before it becomes current. */
    complete?: (image: BuiltImage) => Promise<unknown>;
    /** For tests. */
    plan?: typeof planImage;
}

/** How many of the replaced versions are listed. */
const SHOWN_CHANGES = 8;

/**
 * Builds what is missing and makes the result the current image. If the mirror has replaced pinned versions, it
 * continues with the current ones.
 */
export async function buildImage(options: BuildOptions): Promise<BuiltImage> {
    try {
        return await buildPinned(options);
    } catch (thrown) {
        const isGone = thrown instanceof DrydockError && thrown.code === "image.version-gone";
        if (!isGone || options.locked || options.onlyAdd) throw thrown;
        const { report, signal } = options;
        report.note(
            "Debian has replaced packages since this version of Drydock. Pinning the current ones for this computer ...",
        );
        const changes = await renewPins(await openAptIn("pins.log", signal), {
            log: join(cacheFolder(), "logs/pins.log"),
            signal,
        });
        for (const change of changes.slice(0, SHOWN_CHANGES)) report.note(`  ${change}`);
        if (changes.length > SHOWN_CHANGES) report.note(`  and ${changes.length - SHOWN_CHANGES} more`);
        return await buildPinned(options);
    } finally {
        for (const name of ["apt", "chunks", "debian", "logs", "pins", "toolchains"])
            await handBack(join(cacheFolder(), name));
    }
}

async function buildPinned(options: BuildOptions): Promise<BuiltImage> {
    const { report, signal: outer, force } = options;
    // when one stage fails, the others are cancelled
    const failing = new AbortController();
    const signal = outer ? AbortSignal.any([outer, failing.signal]) : failing.signal;
    setMaxListeners(0, signal); // one for each running program
    const plan = await planFor(options, { report, signal, force });
    const { bases, stages } = await stagesFor(plan, options);
    const newBases = bases.filter(base => force || !base.stage.isBuilt());
    for (const base of newBases) if (!base.disk.isBuilt()) await base.snapshot.discard();
    // every snapshot differs, so what was compressed earlier is another base
    for (const base of newBases) await base.compressed.discard();
    const buildsAny = force || stages.some(stage => !stage.isBuilt());
    const made = stages.map(stage => afterFirstDisk(stage, plan, newBases).then(() => stage.make()));
    try {
        await Promise.all(made);
    } catch (thrown) {
        failing.abort(thrown);
        await Promise.allSettled(made);
        throw thrown;
    }
    // a gigabyte that nothing reads again
    for (const stage of newBases.flatMap(base => [base.snapshot, base.disk])) await stage.discard();
    const image = await publish(options);
    if (buildsAny) await tidy();
    return image;
}

/** A base's snapshot keeps only one core busy. So the core's wheels, which only the page serves, are left until then. */
async function afterFirstDisk(stage: Stage, plan: Plan, newBases: readonly BaseStages[]): Promise<void> {
    if (stage === plan.packs.get(CORE)!.stage) await newBases[0]?.disk.make();
}

type Planned = BuildRequest & Pick<BuildOptions, "plan">;

const planFor = ({ onlyAdd, plan = planImage }: Planned, workshop: Workshop): Promise<Plan> =>
    plan({ ...workshop, onlyAdd });

const planQuietly = (request: Planned = { packs: [] }): Promise<Plan> =>
    planFor(request, { report: silentReporter, signal: new AbortController().signal });

/** Whether the cache has all that the request needs, so that `buildImage` takes no time. */
export async function isBuilt(request: Planned): Promise<boolean> {
    if (request.force) return false;
    return (await stagesFor(await planQuietly(request), request)).stages.every(stage => stage.isBuilt());
}

/** The packs that the cache has for this source. One counts only together with those whose layers it shares. */
export async function builtPacks(plan?: Plan): Promise<string[]> {
    const { packs } = plan ?? (await planQuietly());
    return [...packs.keys()].filter(name => withNeeds([name]).every(one => packs.get(one)!.stage.isBuilt()));
}

async function stagesFor(plan: Plan, request: Planned): Promise<{ bases: BaseStages[]; stages: Stage[] }> {
    const { onlyAdd, anyBase } = request;
    const names = withNeeds([...request.packs, ...(await builtPacks(plan))]);
    const base = await (onlyAdd
        ? baseOfImage(plan, await currentImage())
        : anyBase
          ? bestBase(plan)
          : plan.base(names));
    const bareBase = await bareBaseFor(plan, request);
    const stages = [base.stage, ...names.map(name => plan.packs.get(name)!.stage)];
    if (bareBase) stages.push(bareBase.stage, bareBase.compressed);
    if (!onlyAdd && !anyBase) stages.push(base.compressed, base.prefetch, ...(await plan.modules(base.stage, names)));
    return { bases: bareBase ? [base, bareBase] : [base], stages };
}

/** undefined: the image goes without. Clusters' checkpoints on the main base would not start in an image that gains one. */
async function bareBaseFor(plan: Plan, request: BuildRequest): Promise<BaseStages | undefined> {
    if (request.onlyAdd && (await runsClustersOnMainBase(await currentImage()))) return undefined;
    const bareBase = await plan.bareBase();
    return request.bareBase || bareBase.stage.isBuilt() ? bareBase : undefined;
}

async function runsClustersOnMainBase({ folder, manifest }: BuiltImage): Promise<boolean> {
    const names = await readdir(join(folder, PREPARED_FOLDER)).catch(() => []); // none prebuilt yet
    return !manifest.bareBase && names.some(name => isClusterCheckpoint(`${PREPARED_FOLDER}/${name}`));
}

/** No other build makes an image current during `work`. */
export const whileImageStays = <T>(signal: AbortSignal | undefined, work: () => Promise<T>): Promise<T> =>
    withBuildLock("images", { report: silentReporter, signal }, work);

const folderOf = ({ stage, compressed }: BaseStages): string => (compressed.isBuilt() ? compressed : stage).folder;

/** Plans anew under the lock: another build may have finished a pack, or `bundle add` changed one, in the meantime. */
function publish(options: BuildOptions): Promise<BuiltImage> {
    const { signal, complete } = options;
    return whileImageStays(signal, async () => {
        const plan = await planQuietly(options);
        const extended = options.onlyAdd ? await currentImage() : undefined;
        const [built, base] = [await builtPacks(plan), await (extended ? baseOfImage(plan, extended) : bestBase(plan))];
        const bareBase = await bareBaseFor(plan, options);
        const hasBases = base.stage.isBuilt() && (bareBase?.stage.isBuilt() ?? true);
        if (!hasBases || !withNeeds(options.packs).every(name => built.includes(name)))
            throw new DrydockError(
                "image.source-changed",
                "The image's source files changed during the build.",
                "Run the command again; what has not changed is not built again.",
            );
        const content: ImageContent = {
            base: folderOf(base),
            bareBase: bareBase && folderOf(bareBase),
            packs: built.map(name => plan.packs.get(name)!.stage.folder),
            unbuilt: [...plan.packs].filter(([name]) => !built.includes(name)).map(([, { unbuilt }]) => unbuilt),
            prefetch: base.prefetch.isBuilt() ? base.prefetch.folder : undefined,
            modules: (await plan.modules(base.stage, built)).flatMap(stage => (stage.isBuilt() ? stage.folder : [])),
        };
        const { id } = await describeImage(content);
        const folder = join(imagesFolder(), id);
        if (options.force || !existsSync(join(folder, "image.json"))) {
            const part = `${folder}.part`;
            await rm(part, { recursive: true, force: true });
            await mkdir(part, { recursive: true });
            await assemble(part, content);
            await rm(folder, { recursive: true, force: true });
            await renameWithRetry(part, folder);
        }
        const image = await openImage(id);
        if (extended) await shareCheckpoints(extended, image);
        await complete?.(image);
        await utimes(folder, new Date(), new Date()); // "last used", for prune
        await makeCurrent(id);
        await handBack(imagesFolder());
        return image;
    });
}

/** From the image and not from their stages: those may be gone, or a lesson may have been edited since. */
async function shareCheckpoints(from: BuiltImage, to: BuiltImage): Promise<void> {
    if (from.id === to.id) return;
    const ofClusters = (await clusterBaseIds(from.folder)).length > 0 ? ["disk", "files", "bases"] : [];
    for (const name of [...ofClusters, PREPARED_FOLDER])
        if (existsSync(join(from.folder, name))) await shareFolder(join(from.folder, name), join(to.folder, name));
}
