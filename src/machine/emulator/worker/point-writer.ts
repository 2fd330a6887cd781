/** A thread that compresses and writes one point: work of a second or two, which the guest's own thread must not do. */
import type { Bytes } from "../../../shared/bytes/bytes";
import { asDrydockError } from "../../../shared/errors";
import { noPointStorage } from "../../errors";
import { openPoints } from "../checkpoints/browser-checkpoints";
import type { DiskPages } from "../checkpoints/disk-pages";
import type { PointDraft } from "../checkpoints/draft";
import type { Written } from "../checkpoints/checkpoint-store";
import { giveWay } from "../modules/module-store";
import { toWireError, type WireError } from "../../wire-error";
import { serveWriter } from "./writer-link";

export type ToWrite = { draft: PointDraft } | { pack: Bytes } | { image: string; pages: DiskPages };
export type WriteResult = { written: Written | string | undefined } | { error: WireError };

async function write(work: ToWrite): Promise<Written | string | undefined> {
    await giveWay();
    const points = await openPoints();
    if ("draft" in work) return points.write(work.draft);
    if ("pack" in work) return points.writePack(work.pack);
    await points.writeDiskPages(work.image, work.pages);
    return undefined;
}

serveWriter(async (work: ToWrite): Promise<WriteResult> => {
    try {
        return { written: await write(work) };
    } catch (thrown) {
        const { code, texts } = noPointStorage();
        return { error: toWireError(asDrydockError(thrown, code, texts.message, texts.advice)) };
    }
});
