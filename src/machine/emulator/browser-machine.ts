import { workerName } from "../../shared/browser/profile";
import { startWorker } from "../../shared/browser/workers";
import type { Machine, MachineOptions } from "../machine";
import type { FromWorker } from "./protocol";
import { RemoteMachine, type WorkerLink } from "./remote-machine";
import { endOf, type Alive } from "./thread-life";
import machineScript from "./worker/browser.ts?worker&url";
import type { StartWriter } from "./worker/writer-link";
import { Writers } from "./writers";

/** A machine in a worker of its own. The thread is started by `start`. */
export function createBrowserMachine(options: MachineOptions): Machine {
    return new RemoteMachine(options, openWorker);
}

function openWorker(): WorkerLink {
    const worker = startWorker(machineScript, workerName("drydock-machine"));
    const writers = new Writers();
    return {
        post: (message, moved = []) => worker.postMessage(message, moved),
        listen: (onMessage, onDeath) => {
            worker.addEventListener("message", ({ data }: MessageEvent<FromWorker | Alive | StartWriter>) => {
                if (data.kind === "start-writer") return writers.start(data);
                if (data.kind !== "alive") return onMessage(data);
                endOf(data).then(() => onDeath(new Error("the browser has ended the thread")), onDeath);
            });
            worker.addEventListener("messageerror", () => onDeath(new Error("a message could not be read")));
            worker.addEventListener("error", event =>
                onDeath(event.error ?? new Error(event.message || "the worker's script could not be loaded")),
            );
        },
        terminate: () => {
            worker.terminate();
            writers.terminate();
        },
    };
}
