import type { Bytes } from "../../../shared/bytes/bytes";
import { noPointStorage } from "../../errors";
import { openPoints } from "../checkpoints/browser-checkpoints";
import type { Written } from "../checkpoints/checkpoint-store";
import { fromWireError } from "../../wire-error";
import type { PointKeeping } from "./machine-checkpoints";
import type { ToWrite, WriteResult } from "./point-writer";
import { askWriter } from "./writer-link";

/** Points in the browser's storage. */
export const browserKeeping: PointKeeping = {
    open: async id => (await openPoints()).open(id),
    write: draft => inWriter({ draft }, [...draft.contents, ...(draft.prebuilt ?? []).map(([, bytes]) => bytes)]),
    writePack: pack => inWriter({ pack }, [pack]),
    writeDiskPages: async (image, pages) => void (await inWriter({ image, pages }, [pages.pages])),
};

async function inWriter<Result extends Written | string | undefined>(
    work: ToWrite,
    moved: readonly Bytes[],
): Promise<Result> {
    const buffers = moved.map(({ buffer }) => buffer);
    const result = await askWriter<WriteResult>("point", work, buffers).catch((thrown: unknown) => {
        throw noPointStorage(thrown);
    });
    if ("error" in result) throw fromWireError(result.error);
    return result.written as Result;
}
