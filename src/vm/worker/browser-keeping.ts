import type { Bytes } from "../../base/bytes";
import { noPointStorage } from "../../machine/errors";
import { openPoints } from "../kept/browser-points";
import type { Written } from "../kept/point-store";
import { fromWireError } from "../../machine/wire-error";
import type { PointKeeping } from "./machine-points";
import type { ToWrite, WriteResult } from "./point-writer";
import { askWriter } from "./writer-link";

/** Points in the browser's storage. */
export const browserKeeping: PointKeeping = {
    open: async id => (await openPoints()).open(id),
    write: draft => inWriter({ draft }, [...draft.contents, ...(draft.prebuilt ?? []).map(([, bytes]) => bytes)]),
    writeDiskPages: async (image, pages) => void (await inWriter({ image, pages }, [pages.pages])),
};

async function inWriter(work: ToWrite, moved: readonly Bytes[]): Promise<Written | undefined> {
    const buffers = moved.map(({ buffer }) => buffer);
    const result = await askWriter<WriteResult>("point", work, buffers).catch((thrown: unknown) => {
        throw noPointStorage(thrown);
    });
    if ("error" in result) throw fromWireError(result.error);
    return result.written;
}
