/** A thread that links one module, or has the engine compile or optimise one. */
import { toHex, type Bytes } from "../../../shared/bytes/bytes";
import { link, WHILE_RUNNING } from "../../cpu/linking/link";
import { compileRegions, optimise } from "../../cpu/linking/optimise";
import type { RecordedPage } from "../../cpu/linking/recorder";
import { sha256 } from "../../image/digest";
import { serveWriter } from "../worker/writer-link";
import { storeModule, type StoredModule } from "./module-store";

export interface ModuleJobs {
    link: { request: { recording: RecordedPage[] }; result: MadeModule };
    /** The result is the pace. */
    compile: { request: { module: WebAssembly.Module }; result: number };
    optimise: { request: { module: WebAssembly.Module; pace: number }; result: void };
}

type ModuleJob = { [Kind in keyof ModuleJobs]: { kind: Kind } & ModuleJobs[Kind]["request"] }[keyof ModuleJobs];

interface MadeModule {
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

serveWriter(async (job: ModuleJob): Promise<unknown> => {
    try {
        if (job.kind === "link") return await linkAndStore(job.recording);
        if (job.kind === "compile") return compileRegions(job.module);
        await optimise(job.module, job.pace);
    } catch (thrown) {
        console.warn("The work on a linked module has failed.", thrown);
    }
    return undefined;
});
