import { spawn, type ChildProcessByStdio } from "node:child_process";
import { createInterface } from "node:readline";
import type { Readable, Writable } from "node:stream";
import { DrydockError } from "../../shared/errors";
import { root } from "../../shared/node/project";
import type { Reporter, StageReport } from "../../image/builder/stage-runner/reporter";
import type { FromWorker, Job, JobEvent, ToWorker } from "./jobs";

const AGAIN = "Run the command again; finished stages are not built again.";

/** A child process that runs jobs side by side. It starts with the first job, and again if it has exited. */
export class Worker {
    #child: ChildProcessByStdio<Writable, Readable, null> | undefined;
    #exited: Promise<void> = Promise.resolve();
    #listeners = new Map<number, (event: JobEvent) => void>();
    #nextId = 1;
    #isClosed = false;

    /** `command` gives the command line. */
    constructor(private readonly command: () => string[]) {}

    get isRunning(): boolean {
        return this.#child !== undefined;
    }

    /** Rejects with the job's error, or with "image.interrupted" if the process exits first or was closed. */
    async run(job: Job, report: Reporter): Promise<void> {
        // a job that was being planned during `close` would start a process that nobody ends
        if (this.#isClosed) throw new DrydockError("image.interrupted", "The build was interrupted.", AGAIN);
        const child = (this.#child ??= this.#start());
        const message: ToWorker = { id: this.#nextId++, job };
        const stages = new Map<string, StageReport>();
        try {
            await new Promise<void>((resolve, reject) => {
                this.#listeners.set(message.id, event => {
                    if (event.kind === "begin") stages.set(event.stage, report.begin(event.stage));
                    else if (event.kind === "progress") stages.get(event.stage)?.progress(event.text);
                    else if (event.kind === "note") report.note(event.text);
                    else if (event.kind === "done") resolve();
                    else if (event.kind === "error")
                        reject(new DrydockError(event.code, event.message, event.advice, { cause: event.cause }));
                    else if (event.how === "failed") stages.get(event.stage)?.failed();
                    else stages.get(event.stage)?.done(event.how);
                });
                child.stdin.write(`${JSON.stringify(message)}\n`);
            });
        } finally {
            this.#listeners.delete(message.id);
        }
    }

    /** Cancels the running jobs and all later ones, and resolves when the process has exited. */
    close(): Promise<void> {
        this.#isClosed = true;
        this.#child?.stdin.end();
        return this.#exited;
    }

    #start(): ChildProcessByStdio<Writable, Readable, null> {
        const [program, ...argv] = this.command();
        const child = spawn(program!, argv, { cwd: root, stdio: ["pipe", "pipe", "inherit"] });
        child.stdin.on("error", () => undefined); // it has exited, which is reported below
        createInterface({ input: child.stdout }).on("line", line => {
            const event = JSON.parse(line) as FromWorker;
            this.#listeners.get(event.id)?.(event);
        });
        this.#exited = new Promise(resolve => {
            const end = (how: string): void => {
                this.#child = undefined;
                const message = `The build process ${how}.`;
                for (const listener of this.#listeners.values())
                    listener({ kind: "error", code: "image.interrupted", message, advice: AGAIN });
                resolve();
            };
            child.once("error", thrown => end(`could not start (${thrown.message})`));
            child.once("close", (code, signal) => end(`exited with ${signal ?? `status ${code}`}`));
        });
        return child;
    }
}
