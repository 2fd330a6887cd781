/**
 * Exec over a WebSocket, where the first byte of each message names its channel. The client library's own `Exec` has no
 * backpressure, so a sandbox that floods its terminal would fill the gateway's memory.
 */
import { Duplex } from "node:stream";
import { text } from "node:stream/consumers";
import { ApiException } from "@kubernetes/client-node";
import { WebSocket, type ClientOptions } from "ws";
import { DrydockError } from "../../../shared/errors";
import { CONNECT_COMMAND } from "./driver";
import { ask, statusIn, type Cluster } from "./kubernetes-cluster";
import { CONTAINER_NAME } from "./kubernetes-pod";

/** The first version that can close standard input; Kubernetes has it from 1.30. */
const PROTOCOL = "v5.channel.k8s.io";

const CHANNEL = { stdin: 0, stdout: 1, status: 3, close: 255 } as const;

const CLOSE_STDIN = Buffer.of(CHANNEL.close, CHANNEL.stdin);

/** The API server sends 32 kB at a time. */
const MESSAGE_BYTES = 1 << 20;

/** Milliseconds; less than load balancers allow a connection to be idle. */
const KEEP_ALIVE = 30_000;

export function connectToPod(cluster: Cluster, name: string): Promise<Duplex> {
    const query = new URLSearchParams({ container: CONTAINER_NAME, stdin: "true", stdout: "true" });
    for (const word of CONNECT_COMMAND) query.append("command", word);
    const url = `${cluster.server}/api/v1/namespaces/${cluster.namespace}/pods/${name}/exec?${query.toString()}`;
    return ask(cluster, `connect to the Pod ${name}`, async (_, signal) => {
        const options: ClientOptions = { maxPayload: MESSAGE_BYTES, perMessageDeflate: false };
        await cluster.config.applyToHTTPSOptions(options);
        signal.throwIfAborted();
        const socket = new WebSocket(url, PROTOCOL, options);
        signal.addEventListener("abort", () => socket.terminate());
        return new Promise<Duplex>((resolve, reject) => {
            socket.on("error", reject);
            socket.on("upgrade", response => response.socket.setKeepAlive(true, KEEP_ALIVE));
            socket.on("open", () => resolve(streamOf(socket, name)));
            socket.on("unexpected-response", (_request, response) => {
                void text(response)
                    .then(body => reject(new ApiException(response.statusCode!, "", body, {})), reject)
                    .finally(() => socket.terminate());
            });
        });
    });
}

function streamOf(socket: WebSocket, name: string): Duplex {
    const stream = new Duplex({
        allowHalfOpen: false,
        read: () => socket.resume(),
        // A send fails only once the socket is closing. Reporting that here would discard output that is still unread.
        write: (chunk: Buffer, _, done) => socket.send(Buffer.concat([Buffer.of(CHANNEL.stdin), chunk]), () => done()),
        final: done => socket.send(CLOSE_STDIN, () => done()),
        destroy(error, done) {
            // Kubernetes does not signal the command of a closed connection; it exits at the end of its input.
            if (!stream.writableFinished) socket.send(CLOSE_STDIN);
            socket.resume();
            socket.close();
            done(error);
        },
    });
    const fail = (why: string): void =>
        void stream.destroy(
            new DrydockError(
                "sandboxes.disconnected",
                `The connection to the Pod ${name} failed: ${why}`,
                "If this repeats, check the Pod's events and its node.",
            ),
        );
    // it may fail before the caller has it, who then finds it destroyed
    stream.on("error", () => undefined);
    socket.on("message", (message: Buffer) => {
        const data = message.subarray(1);
        if (stream.destroyed || data.length === 0) return;
        if (message[0] === CHANNEL.stdout && !stream.push(data)) socket.pause();
        if (message[0] !== CHANNEL.status) return;
        const { status, reason, message: why = "no reason given" } = statusIn(data);
        if (status === "Failure" && reason !== "NonZeroExitCode") fail(why);
    });
    socket.on("error", error => fail(error.message));
    socket.on("close", () => stream.push(null));
    return stream;
}
