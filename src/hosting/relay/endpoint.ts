/** The WebSocket through which a page uses the relay. It carries yamux, with a stream for each look-up and connection. */
import type { IncomingMessage } from "node:http";
import * as v from "valibot";
import { createWebSocketStream, WebSocketServer, type WebSocket } from "ws";
import { encodeLine, FrameReader } from "../../machine/agent/frames";
import { YamuxSession } from "../../machine/agent/yamux";
import { asDuplex, type YamuxStream } from "../../machine/agent/yamux-stream";
import { problemOf, RELAY_PATH, type Relay } from "../../sandbox/relay/relay";
import type { Bytes } from "../../shared/bytes/bytes";
import { splice, type Duplex } from "../../shared/bytes/duplex";
import { isLoopbackHost } from "../../shared/domain/loopback";
import { refuseUpgrade, type UpgradeListener } from "../server/listen";
import type { ServerOptions } from "../server/server";
import { RELAY_LIMITS } from "./limits";
import type { Relays } from "./relays";

/** Who may use the relay. */
export interface RelayAccess {
    /** Only this computer's own page, which asks its user first. */
    isPersonal?: boolean | undefined;
    /** The page's addresses, where a proxy does not pass the Host header on. */
    addresses?: readonly string[] | undefined;
    /** In a class: whose a sign-in is; undefined for nobody's. */
    ownerOf?: ((credential: string) => Promise<string | undefined>) | undefined;
}

/** Bytes: of a message, which is one frame of yamux; of a stream's first line; of all that waits to be sent on. */
const [LARGEST_MESSAGE, LONGEST_LINE, MOST_UNREAD] = [64 << 10, 1 << 10, 40 << 20];

/** Milliseconds for which a client's limits outlast its sockets, so that reconnecting does not renew them. */
const REMEMBERED = 60_000;

const requestSchema = v.variant("op", [
    v.object({ op: v.literal("resolve"), host: v.string() }),
    v.object({ op: v.literal("connect"), host: v.string(), port: v.number() }),
]);

export class RelayEndpoint {
    readonly #sockets = new WebSocketServer({ noServer: true, maxPayload: LARGEST_MESSAGE });
    readonly #clients = new Map<string, { relay: Relay; sockets: number }>();

    constructor(readonly relays: Pick<Relays, "settings" | "client">) {}

    /** `options` with the WebSocket and its field of config.json. */
    serve<Options extends Pick<ServerOptions, "upgrade" | "config">>(
        options: Options,
        access: RelayAccess,
    ): Options & { upgrade: UpgradeListener } {
        const upgrade: UpgradeListener = (request, socket, head) => {
            if (request.url !== `/${RELAY_PATH}`)
                return options.upgrade
                    ? options.upgrade(request, socket, head)
                    : refuseUpgrade(socket, "404 Not Found");
            socket.on("error", () => socket.destroy());
            void clientOf(request, access).then(client => {
                if (client === undefined) return refuseUpgrade(socket, "403 Forbidden");
                if (this.#sockets.clients.size >= RELAY_LIMITS.sockets)
                    return refuseUpgrade(socket, "503 Service Unavailable");
                const isAdmitted = async (): Promise<boolean> => (await clientOf(request, access)) === client;
                this.#sockets.handleUpgrade(request, socket, head, opened => this.#accept(opened, client, isAdmitted));
            });
        };
        return { ...options, upgrade, config: { ...options.config, relay: { ports: this.relays.settings.ports } } };
    }

    /** Ends all connections. */
    close(): void {
        this.#sockets.close();
        for (const socket of this.#sockets.clients) socket.terminate();
    }

    #accept(socket: WebSocket, name: string, isAdmitted: () => Promise<boolean>): void {
        const client = this.#clients.get(name) ?? { relay: this.relays.client(), sockets: 0 };
        this.#clients.set(name, client);
        client.sockets++;
        const limits = { streams: 2 * RELAY_LIMITS.connections, unread: MOST_UNREAD };
        const session = new YamuxSession(streamsOf(socket), undefined, limits);
        session.onStream = stream => void answer(stream, client.relay, isAdmitted);
        void session.end.then(() => {
            socket.terminate();
            setTimeout(() => --client.sockets === 0 && this.#clients.delete(name), REMEMBERED).unref();
        });
    }
}

/** The name under which a request's limits are counted; undefined if it is refused. */
async function clientOf(
    { headers, socket }: IncomingMessage,
    { isPersonal, addresses = [], ownerOf }: RelayAccess,
): Promise<string | undefined> {
    // a WebSocket is open to every site's pages, and the preview's have another origin
    const { host, origin = "" } = headers;
    if (!URL.canParse(origin)) return undefined;
    if (new URL(origin).host !== host && !addresses.some(one => new URL(one).origin === origin)) return undefined;
    // another site can point a name of its own at this computer, and a proxy can bring other people here
    if (isPersonal && (!isLoopbackHost(host) || "x-forwarded-for" in headers || "forwarded" in headers))
        return undefined;
    if (!ownerOf) return socket.remoteAddress;
    // the only header that a page can set, and unlike the URL it stays out of logs
    return ownerOf(headers["sec-websocket-protocol"] ?? "").catch(() => undefined);
}

/** Never rejects. */
async function answer(stream: YamuxStream, relay: Relay, isAdmitted: () => Promise<boolean>): Promise<void> {
    const ended = new AbortController();
    stream.onFailure = reason => ended.abort(reason);
    try {
        const input = new FrameReader(stream);
        const request = v.parse(requestSchema, await input.json(LONGEST_LINE));
        if (!(await isAdmitted())) return stream.reset();
        let other: Duplex | undefined;
        let reply: object = { ok: true };
        try {
            if (request.op === "resolve") await relay.lookUp(request.host);
            else other = await relay.connect(request.host, request.port, ended.signal);
        } catch (thrown) {
            reply = { error: { code: `relay.${problemOf(thrown)}` } };
        }
        await stream.write(encodeLine(reply));
        if (other) await splice(asDuplex(stream, input.rest), other);
        else stream.end();
    } catch (thrown) {
        stream.reset(thrown);
    }
}

/** Reads only while the page does: a frame can ask for another, such as the reply to a ping. */
function streamsOf(socket: WebSocket): Duplex {
    const stream = createWebSocketStream(socket).on("error", () => socket.terminate());
    const chunks = stream[Symbol.asyncIterator]() as AsyncIterator<Bytes, undefined>;
    let sent: Promise<unknown> = Promise.resolve();
    return {
        readable: new ReadableStream<Bytes>({
            async pull(controller) {
                await sent;
                const { value } = await chunks.next();
                if (value) controller.enqueue(value);
                else controller.close();
            },
        }),
        writable: new WritableStream<Bytes>({
            write: async bytes => void (await (sent = new Promise(done => socket.send(bytes, done)))),
        }),
    };
}
