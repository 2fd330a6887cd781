import { within } from "../../../shared/async/abort";
import type { SnapshotCode } from "../../image/image";
import type { ImageLoader } from "../../image/loader";
import type { SavedState } from "../image/saved-state";
import type { Emulator } from "./emulator";
import { loadWasm } from "./load-emulator";
import { valueOf, type Settled } from "./settled";

export type PlaceCode = (saved: SavedState) => void;

/** These do not count towards progress: they arrive at a tenth of their size. */
export async function loadCode(loader: ImageLoader, { modules }: SnapshotCode): Promise<WebAssembly.Module[]> {
    return Promise.all(modules.map(module => loadWasm(loader, module)));
}

/**
 * Compiled code saves the first commands some seconds, but a machine that cannot get it starts anyway. By this point
 * everything else is there: if the code does not arrive within another `patience` milliseconds, it is given up.
 */
export async function prepareCode(
    emulator: Pick<Emulator, "prepareCode">,
    saved: SnapshotCode,
    code: Promise<Settled<WebAssembly.Module[]>>,
    patience: number,
): Promise<PlaceCode | undefined> {
    try {
        return await emulator.prepareCode(saved, valueOf(await within(code, patience, "The snapshot's compiled code")));
    } catch (thrown) {
        console.warn("The snapshot's compiled code could not be used: the first commands take longer.", thrown);
        return undefined;
    }
}
