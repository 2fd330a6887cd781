import { findBase } from "../image/find-base";
import type { ImageManifest } from "../image/image";
import { refuseUnknownEmulator } from "../image/known-emulator";
import type { ImageLoader } from "../image/loader";
import type { OpenPoint } from "../kept/open-point";
import { refuseLaterBuild } from "../kept/version-1-base";
import { valueOf, type Settled } from "./settled";

/** The base that a machine starts on: that of the checkpoint being opened, or else the site's current one. */
export async function startingBase(
    loader: ImageLoader,
    opening: Promise<Settled<OpenPoint>> | undefined,
): Promise<{ manifest: ImageManifest; point?: OpenPoint }> {
    const current = await loader.manifest();
    refuseUnknownEmulator(current.emulator);
    if (!opening) return { manifest: current };
    const point = valueOf(await opening);
    const manifest = await findBase(loader, current, point.record.image);
    refuseLaterBuild(point.record, manifest);
    return { manifest: { ...manifest, precompiled: current.precompiled }, point };
}
