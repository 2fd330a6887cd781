/**
 * The page starts the threads that write for the VM's worker. Firefox 153 can deadlock both threads when a worker starts
 * a worker, on a busy computer about once in thirty, and the VM then stands still for good.
 */
import { workerName } from "../../shared/browser/profile";
import { startWorker } from "../../shared/browser/workers";
import type { StartWriter } from "./worker/writer-link";
import moduleScript from "./modules/module-thread.ts?worker&url";
import pointScript from "./worker/point-writer.ts?worker&url";
import stateScript from "./worker/state-writer.ts?worker&url";

const SCRIPTS = { module: moduleScript, point: pointScript, state: stateScript };

export class Writers {
    readonly #running = new Set<Worker>();

    /** The work goes through the request's own port, so the page copies none of it. */
    start({ writer, work, control }: StartWriter): void {
        const thread = startWorker(SCRIPTS[writer], workerName(`drydock-${writer}-writer`));
        this.#running.add(thread);
        thread.addEventListener("error", event =>
            control.postMessage(event.message || "the worker's script could not be loaded"),
        );
        control.onmessage = () => {
            control.close();
            thread.terminate();
            this.#running.delete(thread);
        };
        thread.postMessage(undefined, [work]);
    }

    terminate(): void {
        for (const thread of this.#running) thread.terminate();
        this.#running.clear();
    }
}
