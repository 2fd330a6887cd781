import type { Bytes } from "../../base/bytes";
import { workerName } from "../../base/profile";
import { startWorker } from "../../base/workers";
import { noPointStorage } from "../errors";
import { openPoints } from "../kept/browser-points";
import type { Written } from "../kept/point-store";
import { fromWireError } from "../wire-error";
import type { PointKeeping } from "./machine-points";
import type { ToWrite, WriteResult } from "./point-writer";
import writerScript from "./point-writer.ts?worker&url";

/** Points in the browser's storage. */
export const browserKeeping: PointKeeping = {
    open: async id => (await openPoints()).open(id),
    write: draft => inWriter({ draft }, draft.contents),
    writeDiskPages: async (image, pages) => void (await inWriter({ image, pages }, [pages.pages])),
};

function inWriter(work: ToWrite, moved: readonly Bytes[]): Promise<Written | undefined> {
    return new Promise((resolve, reject) => {
        const writer = startWorker(writerScript, workerName("drydock-point-writer"));
        const end = (settle: () => void) => {
            writer.terminate();
            settle();
        };
        writer.addEventListener("message", ({ data }: MessageEvent<WriteResult>) =>
            end(() => ("error" in data ? reject(fromWireError(data.error)) : resolve(data.written))),
        );
        writer.addEventListener("error", event => end(() => reject(noPointStorage(event.error ?? event.message))));
        writer.postMessage(
            work,
            moved.map(({ buffer }) => buffer),
        );
    });
}
