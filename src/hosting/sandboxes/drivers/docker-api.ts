/** Requests to a Docker or Podman engine on a Unix socket. */
import { request, type IncomingMessage } from "node:http";
import { Duplex } from "node:stream";
import { buffer } from "node:stream/consumers";
import { DrydockError, messageOf } from "../../../shared/errors";
import { FrameSplitter } from "../frames";

/** Milliseconds. An engine that starts a whole room's containers at once is slow. */
const TIMEOUT = 120_000;

const STDOUT = 1;

/** The engine sends a process's two outputs as frames of one stream. */
const outputFrames = (): FrameSplitter => new FrameSplitter(8, 1 << 20);

export interface Reply {
    status: number;
    body: Buffer;
}

export const jsonOf = ({ body }: Reply): unknown => JSON.parse(body.toString());

export function outputOf({ body }: Reply): string {
    const frames = outputFrames();
    frames.add(body);
    let text = "";
    for (let frame = frames.next(); frame; frame = frames.next()) text += frame.payload.toString();
    return text.trim();
}

export const refusal = ({ status, body }: Reply): DrydockError =>
    new DrydockError(
        "sandboxes.engine-refused",
        `The container engine responded with ${status}: ${body.toString().trim()}`,
        "Check the --sandbox options and the engine's log.",
    );

export class DockerApi {
    constructor(private readonly socketPath: string) {}

    /** Rejects with "sandboxes.no-engine", or "sandboxes.engine-refused" for an error that is not `expected`. */
    async call(method: string, path: string, expected: readonly number[] = [], body?: object): Promise<Reply> {
        const response = await this.#send(method, path, body);
        const reply = { status: response.statusCode!, body: await buffer(response) };
        if (reply.status >= 400 && !expected.includes(reply.status)) throw refusal(reply);
        return reply;
    }

    /** Starts an exec, and gives its standard input and output. */
    async attach(exec: string): Promise<Duplex> {
        const response = await this.#send("POST", `/exec/${exec}/start`, {}, { Connection: "Upgrade", Upgrade: "tcp" });
        if (response.statusCode !== 101) throw refusal({ status: response.statusCode!, body: await buffer(response) });
        const socket = response.socket.setTimeout(0);
        const frames = outputFrames();
        const stdio = new Duplex({
            read: () => void socket.resume(),
            // if the process has exited, its last output must still be read
            write: (bytes: Buffer, _, done) => void socket.write(bytes, () => done()),
            destroy(error, done) {
                socket.destroy();
                done(error);
            },
        });
        socket.on("error", () => socket.destroy()).on("close", () => stdio.push(null));
        socket.on("data", (bytes: Buffer) => {
            try {
                frames.add(bytes);
                for (let frame = frames.next(); frame; frame = frames.next())
                    if (frame.type === STDOUT && !stdio.push(frame.payload)) socket.pause();
            } catch (thrown) {
                stdio.destroy(thrown as Error);
            }
        });
        return stdio;
    }

    #send(method: string, path: string, body?: object, more: Record<string, string> = {}): Promise<IncomingMessage> {
        const { socketPath } = this;
        const headers = { "Content-Type": "application/json", ...more };
        return new Promise((resolve, reject) => {
            const sent = request({ socketPath, method, path, headers, agent: false, timeout: TIMEOUT }, resolve);
            sent.on("upgrade", (response, socket, head) => {
                socket.unshift(head);
                resolve(response);
            });
            sent.on("timeout", () => sent.destroy(new Error("no response")));
            sent.on("error", cause =>
                reject(
                    new DrydockError(
                        "sandboxes.no-engine",
                        `The container engine at ${socketPath} cannot be used (${messageOf(cause)}).`,
                        "Check that Docker or Podman runs and that you may open its socket. DOCKER_HOST names another socket.",
                    ),
                ),
            );
            sent.end(body && JSON.stringify(body));
        });
    }
}
