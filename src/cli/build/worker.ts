import { spawn, type ChildProcessByStdio } from "node:child_process";
import { createInterface } from "node:readline";
import type { Readable, Writable } from "node:stream";
import { DrydockError } from "../../shared/errors";
import { root } from "../../shared/node/project";
import type { Reporter, StageReport } from "../../image/builder/stage-runner/reporter";
import type { FromWorker, Job, JobEvent, ToWorker } from "./jobs";
import { NEEDS_OWN_SESSION } from "./low-priority";

const AGAIN = "Run the command again; finished stages are not built again.";

interface Child {
    process: ChildProcessByStdio<Writable, Readable, null>;
    dismiss(): void;
    /** Of its running jobs, by id. */
    listeners: Map<number, (event: JobEvent) => void>;
}

/** A child process that runs jobs side by side. It starts with the first job, and again if it has exited. */
export class Worker {
    #child: Child | undefined;
    readonly #exits: Promise<void>[] = [];
    #idle: NodeJS.Timeout | undefined;
    #nextId = 1;
    #isClosed = false;

    /**
     * The process exits after `idleTime` milliseconds without a job. One that should exit is killed after `grace`
     * milliseconds, since at low priority a busy computer may never let it finish.
     */
    constructor(
        private readonly command: readonly string[],
        private readonly idleTime: number,
        private readonly grace: number = 10_000,
    ) {}

    /** Rejects with the job's error, or with "image.interrupted" if the process exits first or was closed. */
    async run(job: Job, report: Reporter): Promise<void> {
        // a job that was being planned during `close` would start a process that nobody ends
        if (this.#isClosed) throw new DrydockError("image.interrupted", "The build was interrupted.", AGAIN);
        clearTimeout(this.#idle);
        const child = (this.#child ??= this.#start(job));
        const message: ToWorker = { id: this.#nextId++, job };
        const stages = new Map<string, StageReport>();
        try {
            await new Promise<void>((resolve, reject) => {
                child.listeners.set(message.id, event => {
                    if (event.kind === "begin") stages.set(event.stage, report.begin(event.stage));
                    else if (event.kind === "progress") stages.get(event.stage)?.progress(event.text);
                    else if (event.kind === "note") report.note(event.text);
                    else if (event.kind === "done") resolve();
                    else if (event.kind === "error")
                        reject(new DrydockError(event.code, event.message, event.advice, { cause: event.cause }));
                    else if (event.how === "failed") stages.get(event.stage)?.failed();
                    else stages.get(event.stage)?.done(event.how);
                });
                child.process.stdin.write(`${JSON.stringify(message)}\n`);
            });
        } finally {
            child.listeners.delete(message.id);
            if (child === this.#child && child.listeners.size === 0)
                this.#idle = setTimeout(() => this.#dismiss(), this.idleTime).unref();
        }
    }

    /** Cancels the running jobs and all later ones, and resolves when the process has exited. */
    async close(): Promise<void> {
        this.#isClosed = true;
        this.#dismiss();
        await Promise.all(this.#exits);
    }

    #dismiss(): void {
        clearTimeout(this.#idle);
        this.#child?.dismiss();
        this.#child = undefined;
    }

    #start({ background }: Job): Child {
        const [program, ...argv] = this.command;
        const detached = background && NEEDS_OWN_SESSION;
        const spawned = spawn(program!, argv, { cwd: root, detached, stdio: ["pipe", "pipe", "inherit"] });
        // No signal at first: on Windows it would leave no time to clean up.
        const dismiss = (): void => {
            spawned.stdin.end();
            const kill = (): unknown => (detached ? process.kill(-spawned.pid!, "SIGKILL") : spawned.kill("SIGKILL"));
            const timer = setTimeout(kill, this.grace);
            spawned.once("exit", () => clearTimeout(timer));
        };
        const child: Child = { process: spawned, listeners: new Map(), dismiss };
        spawned.stdin.on("error", () => undefined); // it has exited, which is reported below
        createInterface({ input: spawned.stdout }).on("line", line => {
            const event = JSON.parse(line) as FromWorker;
            child.listeners.get(event.id)?.(event);
        });
        const exit = new Promise<void>(resolve => {
            const end = (how: string): void => {
                if (this.#child === child) this.#child = undefined;
                const message = `The build process ${how}.`;
                for (const listener of child.listeners.values())
                    listener({ kind: "error", code: "image.interrupted", message, advice: AGAIN });
                resolve();
            };
            spawned.once("error", thrown => end(`could not start (${thrown.message})`));
            spawned.once("close", (code, signal) => end(`exited with ${signal ?? `status ${code}`}`));
        });
        this.#exits.push(exit);
        return child;
    }
}
