/** The image as a server has it: always the current one, with earlier bases, and packs built while it runs. */
import { IMAGE_PACK } from "../../shared/domain/pack-status";
import { currentImage } from "../../image/store/current-image";
import { storedImages } from "../../image/store/stored-images";
import { servedNotices } from "../../image/licenses/notices";
import type { ServedPacks } from "../../hosting/server/pack-routes";
import type { ServerOptions } from "../../hosting/server/server";
import { BuildView } from "./build-view";
import { canAddPacks, type Builder } from "./builder";
import { CoreBuild, type InstallTools } from "./core-build";
import { isServedPack, PackBuilds } from "./pack-builds";
import type { Lesson } from "../../course/format/lesson";

export interface ServedImage {
    options: Pick<ServerOptions, "image" | "earlier" | "packs" | "notices" | "isImagePending">;
    /** Once the image is there, builds these packs at low priority, as `PackBuilds.inBackground` does. */
    buildInBackground(names: readonly string[], lessons?: readonly Lesson[]): Promise<void>;
    /** Whether the image's own build has failed. */
    hasFailed(): boolean;
    close(): Promise<void>;
}

/**
 * With `installTools`, it builds the image or brings it up to date, and resolves without waiting for that. Otherwise it
 * rejects as `currentImage` does.
 */
export async function openServedImage(
    builder: Pick<Builder, "image" | "checkpoints" | "close">,
    installTools?: InstallTools,
): Promise<ServedImage> {
    const canBuild = installTools !== undefined || (await canAddPacks(await currentImage()));
    const view = new BuildView();
    const builds = new PackBuilds(builder, view);
    const core = installTools && new CoreBuild(builder, view, installTools);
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
        async buildInBackground(names, lessons) {
            await core?.ready;
            await builds.inBackground(names, lessons);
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
