/**
 * The state that was prepared for a lesson: a point of a machine that has started from the snapshot, in one file beside
 * the image. A machine that cannot use it starts from the snapshot all the same.
 */
import { within } from "../../base/abort";
import { pointDamaged, pointOfOtherImage } from "../errors";
import { ImageLoader } from "../image/loader";
import { importFiles } from "../kept/exported";
import { openPoint, RECORD, type OpenPoint } from "../kept/open-point";
import type { PointBasis } from "./machine-points";
import { valueOf, type Settled } from "./settled";

/** `path`: below the image's folder. */
export async function loadPrepared(
    { base, fetchFile }: Pick<ImageLoader, "base" | "fetchFile">,
    path: string,
): Promise<OpenPoint> {
    // the name stays when the base changes, and release 318b8ed served it as immutable
    const response = new Response(await new ImageLoader(base, fetchFile).open(path, "no-cache"));
    const files = new Map(await importFiles(await response.blob()));
    const record = [...files.keys()].find(name => name.endsWith(RECORD)) ?? "";
    return openPoint(record.slice(0, -RECORD.length), async name => files.get(name));
}

/**
 * The state, if a machine that stands as `basis` says can go on from it. By this point everything else is there: if the
 * state does not arrive within another `patience` milliseconds, it is given up. `imageId`: what a version 1
 * checkpoint names instead of the base.
 */
export async function preparedFor(
    basis: PointBasis & { imageId: string },
    loading: Promise<Settled<OpenPoint>>,
    patience: number,
): Promise<OpenPoint | undefined> {
    try {
        const point = valueOf(await within(loading, patience, "The lesson's prepared state"));
        const { image, memory, onSnapshot } = point.record;
        if (image !== basis.image && image !== basis.imageId) throw pointOfOtherImage(image);
        if (memory !== basis.memory || onSnapshot !== basis.onSnapshot)
            throw pointDamaged(`it is of a machine with ${memory} MB, ${onSnapshot ? "" : "not "}from the snapshot`);
        return point;
    } catch (thrown) {
        console.warn("The lesson's prepared state could not be used, so its scene is set now.", thrown);
        return undefined;
    }
}
