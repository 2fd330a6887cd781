/** A thread that unpacks a snapshot again, into the browser's private file system. */
import type { Bytes } from "../../../shared/bytes/bytes";
import { openLarge } from "../../image/zstd";
import { forgetStates, writeState, type StateContent } from "./snapshot-cache";
import { serveWriter } from "./writer-link";

export interface StateToWrite {
    content: StateContent;
    packed: Bytes;
}

serveWriter(write);

async function write({ content, packed }: StateToWrite): Promise<void> {
    try {
        await writeState(content, (await openLarge(packed)).pieces);
    } catch (thrown) {
        console.warn("The machine's state is not kept for the next visit.", thrown);
        await forgetStates().catch(() => undefined); // an incomplete state is useless
    }
}
