/** The image as a server has it: always the current one, with earlier bases, and packs built while it runs. */
import { IMAGE_PACK } from "../../shared/domain/pack-status";
import { currentImage } from "../../image/store/current-image";
import { storedImages } from "../../image/store/stored-images";
import { servedNotices } from "../../image/licenses/notices";
import type { ServedPacks } from "../../hosting/server/pack-routes";
import type { ServerOptions } from "../../hosting/server/server";
import { BuildView } from "./build-view";
import { canAddPacks, type Builder } from "./builder";
import { CoreBuild } from "./core-build";
import { causeOf } from "./failures";
import { isServedPack, PackBuilds, type BackgroundWork } from "./pack-builds";

export interface ServedImage {
    options: Pick<ServerOptions, "image" | "earlier" | "packs" | "notices" | "isImagePending">;
    /** Once the image is there, builds what `choose` returns, as `PackBuilds.inBackground` does. Never rejects. */
    buildInBackground(choose: () => Promise<BackgroundWork>): Promise<void>;
    /** Whether the image's own build has failed. */
    hasFailed(): boolean;
    close(): Promise<void>;
}

/**
 * With `buildsCore`, it builds the image or brings it up to date, and resolves without waiting for that. Otherwise it
 * rejects as `currentImage` does.
 */
export async function openServedImage(
    builder: Pick<Builder, "image" | "checkpoints" | "close">,
    { buildsCore = false } = {},
): Promise<ServedImage> {
    const canBuild = buildsCore || (await canAddPacks(await currentImage()));
    const view = new BuildView();
    const builds = new PackBuilds(builder, view);
    const core = buildsCore ? new CoreBuild(builder, view) : undefined;
    await core?.known;
    const isPending = (): boolean => core !== undefined && core.state !== "ready";
    const packs: ServedPacks = {
        async status(name) {
            if (!isPending()) return builds.status(name);
            if (name === IMAGE_PACK) return core!.status();
            // it turns idle with the image, and the page then asks again
            return isServedPack(name) ? { state: "queued" } : undefined;
        },
        async want(name) {
            if (!isPending()) await builds.want(name);
            else if (name === IMAGE_PACK) core!.retry();
        },
    };
    const notices = servedNotices();
    return {
        options: {
            notices: async page => notices((await currentImage()).folder, page),
            image: async () => (await currentImage()).folder,
            earlier: async () => (await storedImages()).map(image => image.folder),
            packs: canBuild ? packs : undefined,
            isImagePending: isPending,
        },
        async buildInBackground(choose) {
            await core?.ready;
            try {
                await builds.inBackground(await choose());
            } catch (thrown) {
                view.say(`  ✗ Packs are built only on request: ${causeOf(thrown)}`);
            }
        },
        hasFailed: () => core?.state === "failed",
        async close() {
            core?.stop();
            builds.stop();
            await builder.close();
            view.close();
        },
    };
}
