/** Follows the containers in which a certain program answers on its port. */
import type { Agent } from "../../machine/agent/agent";
import { limited } from "../../shared/async/abort";
import { ByteReader } from "../../shared/bytes/byte-reader";
import { DrydockError } from "../../shared/errors";
import { inParallel } from "../../shared/async/parallel";
import type { Answering, Get, Program, Send } from "../../shared/domain/program-probe";
import { msg } from "../../shared/i18n/message";
import type { FaultNode } from "../network-faults/faults";

interface Known<Answer> {
    answer: Answer;
    /** The process that answered. */
    pid: number;
    /** Whether the container ran when it was asked last. */
    running: boolean;
    /** How often it was asked since its last answer, and since when, milliseconds since 1970. */
    unanswered: number;
    since: number;
}

export type AskingAgent = Pick<Agent, "exec" | "http" | "dial">;

/** A program that is alive answers within some hundredths of a second. While an emulated machine is busy, it takes seconds. */
const PATIENCE_MILLISECONDS = 5_000;

/** A running program that leaves this many questions in a row unanswered does not answer. Fewer may be a busy machine. */
const UNANSWERED_LIMIT = 3;

/** Containers asked at the same time. They share one processor: asked all at once, each of them would seem slow. */
const ASKED_AT_ONCE = 2;

const noAnswer = (name: string): DrydockError =>
    new DrydockError("cluster.silent", msg("{name} does not answer.", { name }), msg("See whether it is running."));

export class ProgramWatch<Answer> {
    readonly #found = new Map<string, Known<Answer>>();
    #nodes: readonly FaultNode[] = [];
    #changed = false;

    constructor(
        private readonly agent: AskingAgent,
        private readonly program: Program<Answer>,
    ) {}

    /** In the order of the containers' names. */
    get found(): readonly Answering<Answer>[] {
        return [...this.#found]
            .map(([container, { answer, running, unanswered, since }]) => ({
                container,
                silent: unanswered >= UNANSWERED_LIMIT || (unanswered > 0 && !running) ? since : undefined,
                current: unanswered === 0,
                answer,
            }))
            .sort((one, other) => one.container.localeCompare(other.container, "en", { numeric: true }));
    }

    /** The containers may have changed, or what is in them. */
    follow(nodes: readonly FaultNode[]): void {
        this.#nodes = nodes.filter(({ command, image = "" }) => this.program.isStartedBy(command, image));
        this.#changed = true;
        for (const name of this.#found.keys()) if (!nodes.some(node => node.name === name)) this.#found.delete(name);
    }

    /** Asks all of them once. */
    async ask(signal: AbortSignal): Promise<void> {
        const all = this.#changed;
        this.#changed = false;
        await inParallel(ASKED_AT_ONCE, this.#nodes, node => this.#askOne(node, all, signal));
        signal.throwIfAborted();
    }

    /** For a question to the first that answers; undefined if none does. */
    async askAny<T>(question: (get: Get) => Promise<T>, signal: AbortSignal): Promise<T | undefined> {
        for (const { container, current } of this.found) {
            const node = this.#nodes.find(({ name }) => name === container);
            if (!current || !node) continue;
            try {
                return await question(this.#getter(node, signal));
            } catch {
                signal.throwIfAborted(); // else the next one may answer
            }
        }
        return undefined;
    }

    async #askOne(node: FaultNode, all: boolean, signal: AbortSignal): Promise<void> {
        const { name, pid } = node;
        const running = node.state === "running";
        const known = this.#found.get(name);
        const began = Date.now();
        try {
            const last = known?.pid === pid ? known.answer : undefined;
            const answer = await this.program.ask(this.#getter(node, signal), last, all, this.#sender(node, signal));
            this.#found.set(name, { answer, pid, running, unanswered: 0, since: began });
        } catch {
            if (signal.aborted || !known) return;
            // whatever the reason is, it did not answer
            const since = known.unanswered > 0 ? known.since : began;
            this.#found.set(name, { ...known, running, unanswered: known.unanswered + 1, since });
        }
    }

    #sender({ name, state, addresses }: FaultNode, signal: AbortSignal): Send {
        const { port } = this.program;
        const host = Object.values(addresses)[0];
        return (request, read) =>
            limited(
                async signal => {
                    if (state !== "running" || host === undefined) throw noAnswer(name);
                    const { readable, writable } = await this.agent.dial({ network: "tcp", host, port }, signal);
                    const [response, writer] = [new ByteReader(readable), writable.getWriter()];
                    signal.addEventListener("abort", () => response.cancel());
                    try {
                        await writer.write(request);
                        return await read(response, next => writer.write(next));
                    } finally {
                        response.cancel();
                        writer.abort().catch(() => undefined); // the connection may have ended already
                    }
                },
                { milliseconds: PATIENCE_MILLISECONDS, late: () => noAnswer(name), signal },
            );
    }

    #getter({ name, state, pid, addresses }: FaultNode, signal: AbortSignal): Get {
        const { port } = this.program;
        const host = Object.values(addresses)[0];
        const late = () => noAnswer(name);
        return (path, body) =>
            limited(
                async signal => {
                    if (state !== "running") throw late();
                    if (host === undefined) return this.#getInside(pid, path, body, signal);
                    const request = new Request(`http://${host}:${port}${path}`, {
                        signal,
                        method: body ? "POST" : "GET",
                        body,
                    });
                    const response = await this.agent.http({ network: "tcp", host, port }, request);
                    return (await response.json()) as unknown;
                },
                { milliseconds: PATIENCE_MILLISECONDS, late, signal },
            );
    }

    /**
     * A container that was disconnected from its last network still answers itself. BusyBox starts several times faster
     * than curl, which takes seconds on a busy machine.
     */
    async #getInside(pid: number, path: string, body: string | undefined, signal: AbortSignal): Promise<unknown> {
        const url = `http://127.0.0.1:${this.program.port}${path}`;
        const enter = ["nsenter", "--target", String(pid), "--net"];
        const post = body ? ["--post-data", body] : [];
        const { stdout } = await this.agent.exec([...enter, "busybox", "wget", "-q", "-O", "-", ...post, url], {
            signal,
        });
        return JSON.parse(stdout) as unknown;
    }
}
