/** The machine's worker under Node. */
import { parentPort, type Transferable as NodeTransferable } from "node:worker_threads";
import type { FromWorker, ToWorker } from "../protocol";
import { PointStore } from "../checkpoints/checkpoint-store";
import { hideFreezes } from "../worker/freezes";
import { WorkerMachine } from "../worker/worker-machine";
import { fetchFile } from "./file-fetch";
import { FolderFiles } from "./folder-files";
import { openScratchFile } from "./scratch-file";
import { applyThrottle } from "./throttle";

if (!parentPort) throw new Error("this is the start of a worker thread");
const port = parentPort;

hideFreezes(performance, () => port.postMessage({ kind: "thawed" } satisfies FromWorker));
applyThrottle();

const machine = new WorkerMachine({
    post: (message, moved = []) => port.postMessage(message, moved as NodeTransferable[]),
    fetchFile,
    openScratchFile,
    points: folder => (folder === undefined ? undefined : new PointStore(new FolderFiles(folder))),
});

port.on("message", (message: ToWorker) => machine.receive(message));
process.on("uncaughtException", thrown => machine.crashed(thrown));
process.on("unhandledRejection", reason => machine.crashed(reason));
