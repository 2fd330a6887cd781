/** The machine's worker in the browser. */
import { secureContext } from "../../../shared/browser/secure-context";
import { browserServices } from "../modules/browser-services";
import { giveWay } from "../modules/module-store";
import type { FromWorker, ToWorker } from "../protocol";
import { showLife } from "../thread-life";
import { browserKeeping } from "./checkpoint-storage";
import { hideFreezes } from "./freezes";
import { openScratchFile, removeScratchFiles } from "./scratch-file";
import { forgetStates, openState, type KeptStates } from "./snapshot-cache";
import type { StateToWrite } from "./state-writer";
import { WorkerMachine } from "./worker-machine";
import { askWriter } from "./writer-link";

declare const self: DedicatedWorkerGlobalScope;

hideFreezes(performance, () => self.postMessage({ kind: "thawed" } satisfies FromWorker));

const states: KeptStates = {
    open: openState,
    keep(content, packed) {
        askWriter("state", { content, packed } satisfies StateToWrite, [packed.buffer]).catch((thrown: unknown) =>
            console.warn("The machine's state is not kept for the next visit.", thrown),
        );
    },
    forget: forgetStates,
};

const machine = new WorkerMachine({
    post(message: FromWorker, moved: Transferable[] = []) {
        // the disk may be waiting for space
        if (message.kind === "warning") void giveWay();
        self.postMessage(message, moved);
    },
    fetchFile: (url, options) => fetch(url, options),
    points: () => browserKeeping,
    modules: browserServices,
    ...(secureContext.privateFiles && { states, openScratchFile }),
});

// where the browser stores nothing, nothing was left
if (secureContext.privateFiles) removeScratchFiles().catch(() => undefined);
showLife(alive => self.postMessage(alive));
self.addEventListener("message", (event: MessageEvent<ToWorker>) => machine.receive(event.data));
self.addEventListener("error", event => machine.crashed(event.error ?? new Error(event.message)));
self.addEventListener("unhandledrejection", event => machine.crashed(event.reason));
