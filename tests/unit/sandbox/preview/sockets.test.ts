/** The page's WebSocket client, against the `ws` package's server and against servers that break the rules. */
import { createHash } from "node:crypto";
import { once } from "node:events";
import { createRequire } from "node:module";
import { type AddressInfo, connect } from "node:net";
import { Duplex as NodeDuplex } from "node:stream";
import { afterEach, describe, expect, test } from "vitest";
import type { WebSocket } from "ws";
import { type Bytes, decodeText, encodeText } from "../../../../src/shared/bytes/bytes";
import type { Duplex } from "../../../../src/shared/bytes/duplex";
import type { DialGuest } from "../../../../src/sandbox/preview/ask";
import { CookieJar } from "../../../../src/sandbox/preview/cookies";
import { DocumentLinks } from "../../../../src/sandbox/preview/document-links";
import { LARGEST_MESSAGE, MOST_SOCKETS, type SocketEvent } from "../../../../src/sandbox/preview/sockets/protocol";

// By its path: this project resolves packages as the page does, and would get a stub for browsers.
const { WebSocketServer } = createRequire(import.meta.url)("../../../../node_modules/ws") as typeof import("ws");

const stops: (() => void)[] = [];
afterEach(() => stops.splice(0).forEach(stop => stop()));

/** Plays a document of port 5000. */
function openDocument(dial: DialGuest) {
    const jar = new CookieJar();
    const { port1: link, port2 } = new MessageChannel();
    const links = new DocumentLinks({ dial, jar, userAgent: "Browser/1" });
    links.open(5000, port2);
    stops.push(() => links.end());
    const openSocket = (request: object = {}, acknowledges = true) => {
        const { port1: port, port2 } = new MessageChannel();
        const events: SocketEvent[] = [];
        port.onmessage = ({ data }: MessageEvent<SocketEvent>) => {
            events.push(data);
            if (data.kind === "message" && acknowledges) port.postMessage({ kind: "received" });
        };
        stops.push(() => port.close());
        link.postMessage({ kind: "socket", port: 7000, path: "/", protocols: [], ...request }, [port2]);
        const messages = () => events.flatMap(event => (event.kind === "message" ? [event.data] : []));
        const opened = () => expect.poll(() => events[0]?.kind).toBe("open");
        return { port, events, messages, opened };
    };
    return { jar, link, openSocket };
}

async function realServer(onConnection: (socket: WebSocket) => void = () => undefined) {
    const server = new WebSocketServer({ host: "127.0.0.1", port: 0 }).on("connection", onConnection);
    await once(server, "listening");
    stops.push(() => server.close());
    const dial: DialGuest = async () => {
        const socket = connect((server.address() as AddressInfo).port, "127.0.0.1");
        stops.push(() => socket.destroy());
        return NodeDuplex.toWeb(socket) as unknown as Duplex;
    };
    return { server, dial };
}

/** Answers the handshake with `head`, sends `bytes` one at a time, and ends. */
const scripted =
    (bytes: number[], head = (accept: string) => `${SWITCHING}Sec-WebSocket-Accept: ${accept}\r\n\r\n`): DialGuest =>
    async () => {
        let output!: ReadableStreamDefaultController<Bytes>;
        const write = (request: Bytes) => {
            const key = /Sec-WebSocket-Key: (.*)\r/.exec(decodeText(request))?.[1];
            if (key === undefined) return;
            const accept = createHash("sha1").update(`${key}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`).digest("base64");
            output.enqueue(encodeText(head(accept)));
            for (const byte of bytes) output.enqueue(Uint8Array.of(byte));
            output.close();
        };
        return {
            readable: new ReadableStream<Bytes>({ start: controller => void (output = controller) }),
            writable: new WritableStream<Bytes>({ write }),
        };
    };
const SWITCHING = "HTTP/1.1 101 Switching Protocols\r\nUpgrade: WebSocket\r\nConnection: keep-alive, Upgrade\r\n";

describe("with a real server", () => {
    test("the handshake has the guest's host, the document's origin, the subprotocol and cookies both ways", async () => {
        const { server, dial } = await realServer();
        server.on("headers", headers => headers.push("Set-Cookie: given=1"));
        const connection = once(server, "connection");
        const { jar, openSocket } = openDocument(dial);
        jar.keep(7000, "/", ["had=1"]);
        const { events } = openSocket({ path: "/a?b", protocols: ["one", "two"] });
        expect((await connection)[1]).toMatchObject({
            url: "/a?b",
            headers: { host: "localhost:7000", origin: "http://localhost:5000", cookie: "had=1" },
        });
        await expect.poll(() => events).toEqual([{ kind: "open", protocol: "one" }]);
        expect(jar.header(7000, "/")).toBe("had=1; given=1");
    });

    test.each([0, 125, 126, 65_535, 65_536, LARGEST_MESSAGE])("%i bytes go there and back", async size => {
        const { dial } = await realServer(socket => socket.on("message", data => socket.send(data)));
        const { port, messages, opened } = openDocument(dial).openSocket();
        await opened();
        const sent = Buffer.alloc(size, "abcde");
        port.postMessage({ kind: "send", data: new Uint8Array(sent).buffer });
        await expect.poll(() => messages().length).toBe(1);
        expect(sent.equals(Buffer.from(messages()[0] as ArrayBuffer))).toBe(true);
    });

    test("fragments are joined, even within a character, and a ping between them is answered", async () => {
        const { dial } = await realServer(socket => {
            socket.send(Buffer.of(0x61, 0xc3), { binary: false, fin: false });
            socket.ping("p");
            socket.on("pong", data => socket.send(Buffer.concat([Buffer.of(0xbc), data]), { fin: true }));
        });
        await expect.poll(openDocument(dial).openSocket().messages).toEqual(["aüp"]);
    });

    test("the document's close code and reason arrive, and the close is clean", async () => {
        let closed: Promise<unknown[]> | undefined;
        const { dial } = await realServer(socket => void (closed = once(socket, "close")));
        const { port, events, opened } = openDocument(dial).openSocket();
        await opened();
        port.postMessage({ kind: "close", code: 3001, reason: "done" });
        await expect.poll(() => events.at(-1)).toEqual({ kind: "closed", code: 3001, reason: "done" });
        expect((await closed)?.map(String)).toEqual(["3001", "done"]);
    });

    test("a flood stops at the high mark while the document does not read, and continues afterwards", async () => {
        const { dial } = await realServer(socket => {
            for (let n = 0; n < 500; n++) socket.send(String(n));
        });
        const { port, events, messages } = openDocument(dial).openSocket({}, false);
        await expect.poll(() => messages().length).toBe(32);
        // A round trip, during which more messages would have come.
        port.postMessage({ kind: "send", data: "x" });
        await expect.poll(() => events.at(-1)?.kind).toBe("sent");
        expect(messages().length).toBe(32);
        port.postMessage({ kind: "received" });
        await expect.poll(() => messages().at(-1)).toBe("32");
    });

    test("a message that is too large fails the socket, and the server learns why", async () => {
        let closed: Promise<unknown[]> | undefined;
        const { dial } = await realServer(socket => void (closed = once(socket, "close")));
        const { port, events, opened } = openDocument(dial).openSocket();
        await opened();
        port.postMessage({ kind: "send", data: new ArrayBuffer(LARGEST_MESSAGE + 1) });
        await expect.poll(() => events.at(-1)).toEqual({ kind: "failed", problem: expect.stringContaining("16 MiB") });
        expect((await closed)?.[0]).toBe(1009);
    });

    test("a guest's page cannot open sockets without end, and they close with its document", async () => {
        const { server, dial } = await realServer();
        const { link, openSocket } = openDocument(dial);
        await Promise.all(Array.from({ length: MOST_SOCKETS }, () => openSocket().opened()));
        const { events } = openSocket();
        await expect
            .poll(() => events)
            .toEqual([{ kind: "failed", problem: "The preview allows 32 open WebSockets." }]);
        link.postMessage({ kind: "gone" });
        await expect.poll(() => server.clients.size).toBe(0);
    });
});

describe("with a server that breaks the rules", () => {
    const problemOf = async (dial: DialGuest): Promise<string> => {
        const { events } = openDocument(dial).openSocket();
        await expect.poll(() => events.at(-1)?.kind).toBe("failed");
        expect(events.map(({ kind }) => kind)).not.toContain("message");
        return (events.at(-1) as { problem: string }).problem;
    };

    test.each([
        ["a masked frame", [0x81, 0x80, 0, 0, 0, 0]],
        ["an unknown kind of frame", [0xc1, 0]],
        ["an unknown kind of frame", [0x83, 0]],
        ["fragments out of order", [0x80, 0]],
        ["fragments out of order", [0x01, 0, 0x81, 0]],
        ["oversized control frame", [0x89, 126, 0, 126]],
        ["an invalid close code", [0x88, 2, 0x03, 0xee]],
        ["not UTF-8", [0x81, 1, 0xff]],
        ["16 MiB", [0x82, 127, 0x7f, 0, 0, 0, 0, 0, 0, 0]],
        ["closed the connection", [0x81, 5, 0x61]],
    ])("%s: %j", async (problem, bytes) => expect(await problemOf(scripted(bytes))).toContain(problem));

    test.each([
        ["404 Not Found", () => "HTTP/1.0 404 Not Found\r\n\r\n"],
        ["Sec-WebSocket-Accept", () => `${SWITCHING}Sec-WebSocket-Accept: x\r\n\r\n`],
        [
            "subprotocols",
            (key: string) => `${SWITCHING}Sec-WebSocket-Accept: ${key}\r\nSec-WebSocket-Protocol: a\r\n\r\n`,
        ],
        ["too long", () => "x".repeat(40_000)],
    ])("a handshake: %s", async (problem, head) => expect(await problemOf(scripted([], head))).toContain(problem));
});

test("a path or a subprotocol that would add a line to the handshake is never sent", async () => {
    const dialled: number[] = [];
    const { openSocket } = openDocument((port, signal) => (dialled.push(port), scripted([])(port, signal)));
    openSocket({ port: 1, path: "/ HTTP/1.1\r\nA: b" });
    openSocket({ port: 2, protocols: ["a\r\nB: c"] });
    await openSocket({ port: 3 }).opened();
    expect(dialled).toEqual([3]);
});
