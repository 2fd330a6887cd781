/**
 * The state that was prepared for a lesson: a point in one file beside the image. A machine that cannot use it starts
 * as it would without.
 */
import * as v from "valibot";
import { within } from "../../../shared/async/abort";
import { decodeText, type Bytes } from "../../../shared/bytes/bytes";
import { msg } from "../../../shared/i18n/message";
import { pointDamaged, pointOfOtherImage } from "../../errors";
import { listedFile, PACK_INDEX } from "../../image/cluster-base";
import { ImageLoader } from "../../image/loader";
import { readFiles } from "../checkpoints/exported";
import { openPoint, RECORD } from "../checkpoints/open-checkpoint";
import type { PointBasis, PreparedPoint } from "./machine-checkpoints";
import { valueOf, type Settled } from "./settled";

const packIndex = v.record(v.string(), listedFile);

/** `path`: below the image's folder. */
export async function loadPrepared(
    { base, fetchFile }: Pick<ImageLoader, "base" | "fetchFile">,
    path: string,
    onBytes: () => void = () => undefined,
): Promise<PreparedPoint> {
    // the name stays when the base changes, and release 318b8ed served it as immutable
    const body = await new ImageLoader(base, fetchFile).open(path, "no-cache");
    const watching = new TransformStream<Bytes, Bytes>({
        transform(bytes, next) {
            onBytes();
            next.enqueue(bytes);
        },
    });
    const files = new Map(await readFiles(body.pipeThrough(watching)));
    const record = [...files.keys()].find(name => name.endsWith(RECORD)) ?? "";
    const point = await openPoint(record.slice(0, -RECORD.length), async name => files.get(name));
    const index = files.get(PACK_INDEX);
    return index ? { ...point, listedPacks: v.parse(packIndex, JSON.parse(decodeText(index))) } : point;
}

/**
 * The state, if a machine that stands as `basis` says can go on from it. If it
 * is silent for `patience` milliseconds, it is given up. `heardAt`: when its last bytes came. `imageId`: what a version 1
 * checkpoint names instead of the base.
 */
export async function preparedFor(
    basis: PointBasis & { imageId: string },
    loading: Promise<Settled<PreparedPoint>>,
    patience: number,
    heardAt: () => number = () => 0,
): Promise<PreparedPoint | undefined> {
    try {
        const point = valueOf(await whileHeard(loading, patience, heardAt));
        const { image, memory, onSnapshot } = point.record;
        if (!point.listedPacks && image !== basis.image && image !== basis.imageId) throw pointOfOtherImage(image);
        if (memory !== basis.memory || onSnapshot !== basis.onSnapshot)
            throw pointDamaged(`it is of a machine with ${memory} MB, ${onSnapshot ? "" : "not "}from the snapshot`);
        return point;
    } catch (thrown) {
        console.warn("The lesson's prepared state could not be used, so its scene is set now.", thrown);
        return undefined;
    }
}

/** A cluster's checkpoint takes minutes on a classroom's network, and its setup takes longer still. */
async function whileHeard<T>(loading: Promise<T>, patience: number, heardAt: () => number): Promise<T> {
    for (;;) {
        const before = heardAt();
        try {
            return await within(loading, patience, msg("The lesson's prepared state"));
        } catch (thrown) {
            if (heardAt() === before) throw thrown;
        }
    }
}
