/** A thread that links one module, or has the engine optimise one. */
import { toHex, type Bytes } from "../../../shared/bytes/bytes";
import { link, WHILE_RUNNING } from "../../cpu/linking/link";
import { optimise } from "../../cpu/linking/optimise";
import type { RecordedPage } from "../../cpu/linking/recorder";
import { sha256 } from "../../image/digest";
import { serveWriter } from "../worker/writer-link";
import { storeModule, type StoredModule } from "./module-store";

export type ModuleJob = { recording: RecordedPage[] } | { module: WebAssembly.Module };

export interface MadeModule {
    stored: StoredModule;
    module: Bytes;
}

async function linkAndStore(recording: RecordedPage[]): Promise<MadeModule | undefined> {
    const linked = link(recording, WHILE_RUNNING);
    if (!linked) return undefined;
    // a view would be cloned with its whole buffer
    const module = linked.module.slice();
    const stored = { ...linked.summary, id: toHex(await sha256(module)) };
    await storeModule(stored, module).catch((thrown: unknown) => console.warn("A module was not stored.", thrown));
    return { stored, module };
}

serveWriter(async (job: ModuleJob): Promise<MadeModule | undefined> => {
    try {
        if ("recording" in job) return await linkAndStore(job.recording);
        await optimise(job.module);
    } catch (thrown) {
        console.warn("The work on a linked module has failed.", thrown);
    }
    return undefined;
});
