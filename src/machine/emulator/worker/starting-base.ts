import { basesOf, forClusters, isClusterCheckpoint } from "../../image/bare-base";
import { findBase } from "../../image/find-base";
import type { ImageManifest } from "../../image/image";
import { refuseUnknownEmulator } from "../../image/known-emulator";
import type { ImageLoader } from "../../image/loader";
import type { OpenPoint } from "../checkpoints/open-checkpoint";
import { refuseLaterBuild } from "../legacy/version-1-base";
import type { StartOptions } from "../protocol";
import { valueOf, type Settled } from "./settled";

/** The base that a machine starts on: that of the checkpoint being opened, or else one of the site's current image. */
export async function startingBase(
    loader: ImageLoader,
    opening: Promise<Settled<OpenPoint>> | undefined,
    { prepared, bareBase }: Pick<StartOptions, "prepared" | "bareBase">,
): Promise<{ manifest: ImageManifest; point?: OpenPoint; isOutdated?: boolean }> {
    const current = await loader.manifest();
    for (const { emulator } of basesOf(current)) refuseUnknownEmulator(emulator);
    const isCluster = bareBase || (prepared !== undefined && isClusterCheckpoint(prepared));
    if (!opening) return { manifest: isCluster ? forClusters(current) : current };
    const point = valueOf(await opening);
    const manifest = await findBase(loader, current, point.record.image);
    refuseLaterBuild(point.record, manifest);
    return {
        manifest,
        point,
        isOutdated: manifest.emulator.cpu !== current.emulator.cpu && current.emulator.cpu !== undefined,
    };
}
