/** The image as a server has it: always the current one, with earlier bases, and packs built while it runs. */
import { checkpointPack } from "../../base/pack-status";
import { currentImage } from "../../host/current-image";
import { storedImages } from "../../host/stored-images";
import { packs } from "../../image-builder/packs/list";
import { seconds, type Reporter } from "../../image-builder/workshop/reporter";
import { CLUSTER_NAMES, isLargeKind, LARGE_KINDS, type LargeKind } from "../../lesson/cluster/kinds";
import { servedNotices } from "../../licenses/notices";
import type { ServedPacks } from "../../server/pack-routes";
import type { ServerOptions } from "../../server/server";
import { canAddPacks, type Builder } from "./builder";
import { buildLargeCheckpoint, hasLargeCheckpoint, usesLargeCheckpoint } from "./large-checkpoints";
import { ownLessons } from "./own-lessons";
import { PackQueue } from "./pack-queue";

export interface ServedImage {
    options: Pick<ServerOptions, "image" | "earlier" | "packs" | "notices">;
    /** Builds these packs at low priority, then the base with their layers and the lessons' checkpoints. Large clusters come last. */
    buildInBackground(names: readonly string[]): Promise<void>;
    close(): Promise<void>;
}

const say = (text: string): void => console.error(text);

const isInImage = async (name: string): Promise<boolean> =>
    (await currentImage()).manifest.packs?.some(pack => pack.name === name) ?? true;

const kindOfCheckpoint = (name: string | undefined): LargeKind | undefined =>
    LARGE_KINDS.find(kind => checkpointPack(kind) === name);

const titleOf = (kind: LargeKind): string => `${CLUSTER_NAMES[kind]} and its checkpoint`;

/** Rejects as `currentImage` does. */
export async function openServedImage(builder: Pick<Builder, "image" | "checkpoints" | "close">): Promise<ServedImage> {
    // a queue of its own, so that no pack waits behind it
    const large = new PackQueue({
        async build(checkpoint, progress) {
            const kind = kindOfCheckpoint(checkpoint)!;
            const started = performance.now();
            const building = { report: reporterTo(progress), background: true };
            await buildLargeCheckpoint(kind, builder, currentImage, building);
            say(`  ✓ ${titleOf(kind)}, ${seconds(performance.now() - started)}`);
        },
        finish: async () => undefined,
        failed: (name, cause) => say(`  ✗ ${titleOf(kindOfCheckpoint(name)!)}: ${cause}`),
    });
    async function wantCheckpoint(kind: LargeKind): Promise<void> {
        if (!hasLargeCheckpoint(kind, await currentImage())) large.want(checkpointPack(kind));
    }
    const queue: PackQueue = new PackQueue({
        async build(name, progress) {
            if (await isInImage(name)) return; // along with another that needs it
            const started = performance.now();
            await builder.image({ packs: [name], onlyAdd: true }, { report: reporterTo(progress), background: true });
            say(`  ✓ pack ${name}, ${seconds(performance.now() - started)}`);
        },
        async finish() {
            let hasBuilt = false;
            const report = reporterTo(() => {
                if (!hasBuilt) say("  Preloading large images for fast pulls, and prebuilding lesson checkpoints ...");
                hasBuilt = true;
            });
            await builder.image({ packs: [] }, { report, background: true });
            const quick = (await ownLessons()).filter(lesson => !usesLargeCheckpoint(lesson)).map(({ id }) => id);
            await builder.checkpoints(quick, { report, background: true });
            if (hasBuilt) say("  ✓ The background build is done.");
            // a new base needs a new one
            for (const kind of LARGE_KINDS) if (await isInImage(kind)) await wantCheckpoint(kind);
        },
        failed: (name, cause) =>
            say(
                name === undefined ? `  ✗ Pulls and lesson setups stay slower: ${cause}` : `  ✗ pack ${name}: ${cause}`,
            ),
    });
    const served: ServedPacks = {
        async status(name) {
            const kind = kindOfCheckpoint(name);
            if (kind)
                return hasLargeCheckpoint(kind, await currentImage())
                    ? { state: "built" }
                    : (large.status(name) ?? { state: "idle" });
            if (!packs.some(pack => pack.name === name)) return undefined;
            return (await isInImage(name)) ? { state: "built" } : (queue.status(name) ?? { state: "idle" });
        },
        async want(name) {
            const kind = kindOfCheckpoint(name);
            if (kind) await wantCheckpoint(kind);
            else if (!(await isInImage(name))) queue.want(name);
        },
    };
    const notices = servedNotices();
    return {
        options: {
            notices: async page => notices((await currentImage()).folder, page),
            image: async () => (await currentImage()).folder,
            earlier: async () => (await storedImages()).map(image => image.folder),
            packs: (await canAddPacks(await currentImage())) ? served : undefined,
        },
        async buildInBackground(names) {
            const built = (await currentImage()).manifest.packs?.map(pack => pack.name);
            const lacking = names.filter(name => built?.includes(name) === false);
            const background = lacking.filter(name => !isLargeKind(name));
            if (background.length > 0) say(`  Building these packs in the background: ${background.join(", ")}.`);
            await queue.start(background);
            for (const kind of lacking.filter(isLargeKind)) {
                say(`  Building ${titleOf(kind)} in the background.`);
                await wantCheckpoint(kind);
            }
        },
        async close() {
            queue.stop();
            large.stop();
            await builder.close();
        },
    };
}

/** Turns a build's stages into one line of progress. */
function reporterTo(progress: (text: string) => void): Reporter {
    return {
        begin(stage) {
            const show = (text: string): void => progress(`${stage.replace(/^hub-/, "")}: ${text}`);
            show("starting");
            return { progress: show, done: () => undefined, failed: () => undefined };
        },
        note(text) {
            say(text);
            progress(text.trim());
        },
        end: () => undefined,
    };
}
