/** The snapshot's state of memory and devices, on its way into the emulator. */
import { within } from "../../../shared/async/abort";
import type { Bytes } from "../../../shared/bytes/bytes";
import type { ImageManifest } from "../../image/image";
import type { ImageLoader } from "../../image/loader";
import { readPieces, SavedState, type Run } from "../saved-state";
import { openLarge } from "../../image/zstd";
import type { Emulator } from "./emulator";
import type { KeptState, KeptStates, StateContent } from "./snapshot-cache";
import type { LoadProgress } from "./load-progress";

/** Keeping the state takes a second on another processor, so not while the first commands are being typed. */
const KEEP_AFTER_MILLISECONDS = 10_000;

/** Opening takes milliseconds; this leaves room for a computer that is very busy. */
const OPEN_WITHIN_MILLISECONDS = 10_000;

/** One of the two. */
export type LoadedState = { kept: KeptState; packed?: undefined } | { kept?: undefined; packed: Bytes };

/** The kept copy, or else packed. */
export async function loadState(
    states: KeptStates | undefined,
    loader: ImageLoader,
    { file, raw }: ImageManifest["snapshot"],
    progress: LoadProgress,
): Promise<LoadedState> {
    const kept = states && (await openKept(states, raw));
    return kept ? { kept } : { packed: await loader.file(file, progress.track(file)) };
}

/** The copy only saves time, so the start does not wait long for a storage that does not respond. */
async function openKept(states: KeptStates, raw: StateContent): Promise<KeptState | undefined> {
    const opening = states.open(raw);
    try {
        return await within(opening, OPEN_WITHIN_MILLISECONDS, "The browser's storage");
    } catch (thrown) {
        console.warn("The machine's memory is downloaded again.", thrown);
        void opening.then(late => late?.close()).catch(() => undefined); // reported above
        return undefined;
    }
}

/** `bytes`: the size of the state as the manifest has it. Returns the pages of the guest's memory that are not zero. */
export async function restoreState(
    emulator: Emulator,
    { kept, packed }: LoadedState,
    bytes: number,
): Promise<readonly Run[]> {
    const frame = packed && (await openLarge(packed));
    try {
        const saved = new SavedState(kept ?? readPieces(frame!.pieces));
        if (saved.bytes !== bytes) throw new RangeError(`the state has ${saved.bytes} bytes, not ${bytes}`);
        await emulator.restore(saved);
        return saved.guestRuns;
    } finally {
        kept?.close();
        frame?.free();
    }
}

/** Keeps what was packed for the next visit. */
export function keepLater(
    states: KeptStates | undefined,
    content: ImageManifest["snapshot"]["raw"],
    packed: Bytes | undefined,
): void {
    if (states && packed) setTimeout(() => states.keep(content, packed), KEEP_AFTER_MILLISECONDS);
}
