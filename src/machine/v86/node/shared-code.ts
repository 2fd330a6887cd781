/**
 * The emulator and the snapshot's code, for all machines of a process. V8 optimises code while it runs, which keeps a processor busy for
 * a machine's first minute. Threads share what has been optimised as long as one of them holds the module. This one does, so the next
 * machine finds it fast.
 */
import { ImageLoader } from "../../image/loader";
import { loadWasm } from "../worker/load-emulator";
import { fetchFile } from "./file-fetch";

/** Of the image that was used last. */
let held: { base: string; modules: Promise<WebAssembly.Module[]> } | undefined;

/**
 * `base`: the address of an image; one on a server is not fetched twice for this. Returns at once. A file that does not load is left to the
 * machine, which says what is wrong.
 */
export function shareCode(base: string): void {
    if (held?.base === base || !base.startsWith("file:")) return;
    const modules = load(new ImageLoader(base, fetchFile));
    modules.catch(() => undefined);
    held = { base, modules };
}

async function load(loader: ImageLoader): Promise<WebAssembly.Module[]> {
    const { emulator, snapshot } = await loader.manifest();
    return Promise.all([emulator.wasm, ...(snapshot.code?.modules ?? [])].map(file => loadWasm(loader, file)));
}
