import type { Machine, MachineOptions } from "../../machine";
import { fetchFile } from "./file-fetch";
import { tuneV8 } from "./tune-v8";
import { RemoteMachine, type WorkerLink } from "../remote-machine";
import { WorkerMachine } from "../worker/worker-machine";

/** A machine in this thread, whose file reads can be observed. */
export function createWatchedMachine(options: MachineOptions, onFile: (path: string) => void): Machine {
    tuneV8();
    const open = (): WorkerLink => {
        let toPage: Parameters<WorkerLink["listen"]>[0] = () => undefined;
        const worker = new WorkerMachine({
            // one task later, as between threads: nobody is called back during their own call
            post: message => setImmediate(() => toPage(message)),
            fetchFile: (url, settings) => {
                onFile(url);
                return fetchFile(url, settings);
            },
        });
        return {
            post: message => setImmediate(() => worker.receive(message)),
            listen: onMessage => {
                toPage = onMessage;
            },
            // halts the CPU; the rest ends with the process
            terminate: () => worker.crashed(new Error("the machine was stopped")),
        };
    };
    return new RemoteMachine(options, open);
}
