/** Builds what a request lacks, and makes an image of it and of every other pack in the cache. */
import { existsSync } from "node:fs";
import { mkdir, readdir, rename, rm, utimes } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../base/errors";
import { handBack } from "../host/as-root";
import { cacheFolder, imagesFolder, stagesFolder } from "../host/cache";
import { makeCurrent, openImage, type BuiltImage } from "../host/current-image";
import { assemble, describeImage, type ImageContent } from "./packs/assemble";
import { withNeeds } from "./packs/list";
import { renewPins } from "./pins/pins";
import { openAptIn, planImage, type Plan, type PlannedBase } from "./plan";
import { readBase } from "./stages/base";
import { withBuildLock } from "./workshop/build-lock";
import { tidy } from "./workshop/prune";
import { silentReporter, type Reporter } from "./workshop/reporter";
import type { Stage } from "./workshop/stage";

export interface BuildRequest {
    /** Packs beyond the core. */
    packs: readonly string[];
    /**
     * Any base in the cache will do. Otherwise its disk has the layers of all large images that are built, which makes
     * their pulls fast, and common commands are rehearsed on it: minutes of work.
     */
    anyBase?: boolean;
    /** Rebuild all stages, also those of other packs in the cache. */
    force?: boolean;
    /** Use the lock's versions or fail with "image.version-gone". */
    locked?: boolean;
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
 * Builds what is missing, which needs root, and makes the result the current image. If the mirror has replaced pinned
 * versions, it continues with the current ones.
 */
export async function buildImage(options: BuildOptions): Promise<BuiltImage> {
    try {
        return await buildPinned(options);
    } catch (thrown) {
        if (options.locked || !(thrown instanceof DrydockError) || thrown.code !== "image.version-gone") throw thrown;
        const { report, signal } = options;
        report.note(
            "Debian has replaced packages since this version of Drydock. Pinning the current ones for this computer ...",
        );
        const changes = await renewPins(await openAptIn("pins.log", signal));
        for (const change of changes.slice(0, SHOWN_CHANGES)) report.note(`  ${change}`);
        if (changes.length > SHOWN_CHANGES) report.note(`  and ${changes.length - SHOWN_CHANGES} more`);
        return await buildPinned(options);
    } finally {
        for (const name of ["apt", "chunks", "logs", "pins"]) await handBack(join(cacheFolder(), name));
    }
}

async function buildPinned(options: BuildOptions): Promise<BuiltImage> {
    const { report, signal: outer, force, plan: planWith = planImage } = options;
    // when one stage fails, the others are cancelled
    const failing = new AbortController();
    const signal = outer ? AbortSignal.any([outer, failing.signal]) : failing.signal;
    const plan = await planWith({ report, signal, force });
    const { base, stages } = await stagesFor(plan, options);
    const buildsBase = force || !base.stage.isBuilt();
    if (buildsBase && !base.disk.isBuilt()) await base.snapshot.discard();
    const buildsAny = force || stages.some(stage => !stage.isBuilt());
    const made = stages.map(stage => stage.make());
    try {
        await Promise.all(made);
    } catch (thrown) {
        failing.abort(thrown);
        await Promise.allSettled(made);
        throw thrown;
    }
    // a gigabyte that nothing reads again
    if (buildsBase) for (const stage of [base.snapshot, base.disk]) await stage.discard();
    const image = await publish(options);
    if (buildsAny) await tidy();
    return image;
}

const planQuietly = ({ plan = planImage }: Pick<BuildOptions, "plan"> = {}): Promise<Plan> =>
    plan({ report: silentReporter, signal: new AbortController().signal });

/** Whether the cache has all that the request needs, so that `buildImage` needs neither root nor time. */
export async function isBuilt(request: BuildRequest & Pick<BuildOptions, "plan">): Promise<boolean> {
    if (request.force) return false;
    return (await stagesFor(await planQuietly(request), request)).stages.every(stage => stage.isBuilt());
}

/** For each pack a hash of its inputs, the same on every machine. */
export async function packKeys(): Promise<Map<string, string>> {
    return new Map([...(await planQuietly()).packs].map(([name, { stage }]) => [name, stage.key]));
}

/** The packs that the cache has for this source. One counts only together with those whose layers it shares. */
export async function builtPacks(plan?: Plan): Promise<string[]> {
    const { packs } = plan ?? (await planQuietly());
    return [...packs.keys()].filter(name => withNeeds([name]).every(one => packs.get(one)!.stage.isBuilt()));
}

async function stagesFor(plan: Plan, request: BuildRequest): Promise<{ base: PlannedBase; stages: Stage[] }> {
    const names = withNeeds([...request.packs, ...(await builtPacks(plan))]);
    const base = request.anyBase ? await bestBase(plan) : await plan.base(names);
    const packs = names.map(name => plan.packs.get(name)!.stage);
    return { base, stages: [base.stage, ...packs, ...(request.anyBase ? [] : [base.rehearsal])] };
}

/** Of the bases that the cache has for this source, the one with the most layers; without any, the core's. */
async function bestBase(plan: Plan): Promise<PlannedBase> {
    const names = await readdir(stagesFolder()).catch(() => []); // nothing built yet
    const folders = names.filter(name => /^base-[0-9a-f]+$/.test(name)).map(name => join(stagesFolder(), name));
    const sets = await Promise.all(folders.map(async folder => (await readBase(folder)).layered));
    for (const layered of sets.sort((one, other) => other.length - one.length)) {
        const base = await plan.base(layered);
        if (base.stage.isBuilt()) return base;
    }
    return plan.base([]);
}

/** Plans anew under the lock: another build may have finished a pack, or `bundle add` changed one, in the meantime. */
function publish(options: BuildOptions): Promise<BuiltImage> {
    const { signal, complete } = options;
    return withBuildLock("images", { report: silentReporter, signal }, async () => {
        const plan = await planQuietly(options);
        const [built, base] = [await builtPacks(plan), await bestBase(plan)];
        if (!base.stage.isBuilt() || !withNeeds(options.packs).every(name => built.includes(name)))
            throw new DrydockError(
                "image.source-changed",
                "The image's source files changed during the build.",
                "Run the command again; what has not changed is not built again.",
            );
        const content: ImageContent = {
            base: base.stage.folder,
            packs: built.map(name => plan.packs.get(name)!.stage.folder),
            unbuilt: [...plan.packs].filter(([name]) => !built.includes(name)).map(([, { unbuilt }]) => unbuilt),
            rehearsal: base.rehearsal.isBuilt() ? base.rehearsal.folder : undefined,
        };
        const { id } = await describeImage(content);
        const folder = join(imagesFolder(), id);
        if (options.force || !existsSync(join(folder, "image.json"))) {
            const part = `${folder}.part`;
            await rm(part, { recursive: true, force: true });
            await mkdir(part, { recursive: true });
            await assemble(part, content);
            await rm(folder, { recursive: true, force: true });
            await rename(part, folder);
        }
        const image = await openImage(id);
        await complete?.(image);
        await utimes(folder, new Date(), new Date()); // "last used", for prune
        await makeCurrent(id);
        await handBack(imagesFolder());
        return image;
    });
}
