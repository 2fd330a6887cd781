/** The image as a server has it: always the current one, with earlier bases, and packs built while it runs. */
import { KUBERNETES_CHECKPOINT } from "../../base/pack-status";
import { currentImage } from "../../host/current-image";
import { storedImages } from "../../host/stored-images";
import { KUBERNETES, packs } from "../../image-builder/packs/list";
import { seconds, type Reporter } from "../../image-builder/workshop/reporter";
import { servedNotices } from "../../licenses/notices";
import type { ServedPacks } from "../../server/pack-routes";
import type { ServerOptions } from "../../server/server";
import { canAddPacks, type Builder } from "./builder";
import { buildKubernetesCheckpoint, hasKubernetesCheckpoint, usesKubernetesCheckpoint } from "./kubernetes-checkpoint";
import { ownLessons } from "./own-lessons";
import { PackQueue } from "./pack-queue";

export interface ServedImage {
    options: Pick<ServerOptions, "image" | "earlier" | "packs" | "notices">;
    /** Builds these packs at low priority, then the base with their layers and the lessons' checkpoints. Kubernetes comes last. */
    buildInBackground(names: readonly string[]): Promise<void>;
    close(): Promise<void>;
}

const say = (text: string): void => console.error(text);

const isInImage = async (name: string): Promise<boolean> =>
    (await currentImage()).manifest.packs?.some(pack => pack.name === name) ?? true;

/** Rejects as `currentImage` does. */
export async function openServedImage(builder: Pick<Builder, "image" | "checkpoints" | "close">): Promise<ServedImage> {
    let background: readonly string[] = [];
    // a queue of its own, so that no pack waits behind it
    const kubernetes = new PackQueue({
        async build(_name, progress) {
            const started = performance.now();
            const coming = background.filter(name => queue.status(name)?.state !== "failed");
            const building = { report: reporterTo(progress), background: true };
            await buildKubernetesCheckpoint(builder, currentImage, coming, building);
            say(`  ✓ Kubernetes and its checkpoint, ${seconds(performance.now() - started)}`);
        },
        finish: async () => undefined,
        failed: (_name, cause) => say(`  ✗ Kubernetes and its checkpoint: ${cause}`),
    });
    async function wantKubernetes(): Promise<void> {
        if (!hasKubernetesCheckpoint(await currentImage())) kubernetes.want(KUBERNETES_CHECKPOINT);
    }
    const queue: PackQueue = new PackQueue({
        async build(name, progress) {
            if (await isInImage(name)) return; // along with another that needs it
            const started = performance.now();
            await builder.image({ packs: [name], anyBase: true }, { report: reporterTo(progress), background: true });
            say(`  ✓ pack ${name}, ${seconds(performance.now() - started)}`);
        },
        async finish() {
            let hasBuilt = false;
            const report = reporterTo(() => {
                if (!hasBuilt) say("  Preloading large images for fast pulls, and prebuilding lesson checkpoints ...");
                hasBuilt = true;
            });
            await builder.image({ packs: [] }, { report, background: true });
            const quick = (await ownLessons()).filter(lesson => !usesKubernetesCheckpoint(lesson)).map(({ id }) => id);
            await builder.checkpoints(quick, { report, background: true });
            if (hasBuilt) say("  ✓ The background build is done.");
            // a new base needs a new one
            if (await isInImage(KUBERNETES)) await wantKubernetes();
        },
        failed: (name, cause) =>
            say(
                name === undefined ? `  ✗ Pulls and lesson setups stay slower: ${cause}` : `  ✗ pack ${name}: ${cause}`,
            ),
    });
    const served: ServedPacks = {
        async status(name) {
            if (name === KUBERNETES_CHECKPOINT)
                return hasKubernetesCheckpoint(await currentImage())
                    ? { state: "built" }
                    : (kubernetes.status(name) ?? { state: "idle" });
            if (!packs.some(pack => pack.name === name)) return undefined;
            return (await isInImage(name)) ? { state: "built" } : (queue.status(name) ?? { state: "idle" });
        },
        async want(name) {
            if (name === KUBERNETES_CHECKPOINT) await wantKubernetes();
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
            background = lacking.filter(name => name !== KUBERNETES);
            if (background.length > 0) say(`  Building these packs in the background: ${background.join(", ")}.`);
            await queue.start(background);
            if (!lacking.includes(KUBERNETES)) return;
            say("  Building Kubernetes and its checkpoint in the background.");
            await wantKubernetes();
        },
        async close() {
            queue.stop();
            kubernetes.stop();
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
