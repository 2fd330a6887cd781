/** Both ends of one job for a writer's thread, which the page starts (writers.ts). */

/** Not `DedicatedWorkerGlobalScope`: the page's compiler reads this file too, for `StartWriter`. */
declare const self: Pick<MessagePort, "postMessage" | "addEventListener">;

/** From the VM's worker to the page. */
export interface StartWriter {
    kind: "start-writer";
    writer: "module" | "point" | "state";
    /** For the writer: one request, one response. */
    work: MessagePort;
    /** The page sends why the thread has failed. Any message to the page ends the thread. */
    control: MessagePort;
}

/** For the VM's worker. Rejects if the thread does not start, or throws. */
export async function askWriter<Result>(
    writer: StartWriter["writer"],
    request: unknown,
    moved: Transferable[],
): Promise<Result> {
    const [work, control] = [new MessageChannel(), new MessageChannel()];
    const start: StartWriter = { kind: "start-writer", writer, work: work.port2, control: control.port2 };
    self.postMessage(start, { transfer: [work.port2, control.port2] });
    try {
        return await new Promise<Result>((resolve, reject) => {
            control.port1.onmessage = ({ data }: MessageEvent<string>) => reject(new Error(data));
            work.port1.onmessageerror = () => reject(new Error("the writer's response could not be read"));
            work.port1.onmessage = ({ data }: MessageEvent<Result | typeof READY>) => {
                // not before: what waits in a port that is being transferred is copied through each thread on its way
                if (data === READY) work.port1.postMessage(request, moved);
                else resolve(data);
            };
        });
    } finally {
        work.port1.close();
        control.port1.postMessage(undefined);
        control.port1.close();
    }
}

/** For the writer's thread. `write` must not reject. */
export function serveWriter<Request>(write: (request: Request) => Promise<unknown>): void {
    self.addEventListener("message", ({ ports }: MessageEvent) => {
        const port = ports[0]!;
        port.onmessage = ({ data }: MessageEvent<Request>) => void write(data).then(result => port.postMessage(result));
        port.postMessage(READY);
    });
}

const READY = "ready";
