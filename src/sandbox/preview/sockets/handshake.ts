/** The opening handshake of a WebSocket client (RFC 6455, section 4.1). */
import { sha1 } from "@noble/hashes/legacy.js";
import { type Bytes, encodeText, toBase64 } from "../../../shared/bytes/bytes";
import type { CookieJar } from "../cookies";
import type { SocketRequest } from "../link-protocol";
import { guestUrl } from "../translate";
import type { ByteReader } from "../../../shared/bytes/byte-reader";

/** Fixed by the RFC. */
const ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

/** Bytes of the response's status line and headers. */
const LONGEST_HEAD = 32 << 10;

/** `from`: the guest port of the document. Resolves to the subprotocol that the server chose, or "". */
export async function handshake(
    { port, path, protocols }: SocketRequest,
    from: number,
    connection: { write(bytes: Bytes): Promise<void>; reader: ByteReader },
    { jar, userAgent }: { jar: CookieJar; userAgent: string },
): Promise<string> {
    const key = toBase64(crypto.getRandomValues(new Uint8Array(16)));
    const cookies = jar.header(port, path);
    const lines = [
        `GET ${path} HTTP/1.1`,
        `Host: ${new URL(guestUrl(port, "")).host}`,
        "Connection: Upgrade",
        "Upgrade: websocket",
        `Origin: ${new URL(guestUrl(from, "")).origin}`,
        `User-Agent: ${userAgent}`,
        "Sec-WebSocket-Version: 13",
        `Sec-WebSocket-Key: ${key}`,
        ...(protocols.length > 0 ? [`Sec-WebSocket-Protocol: ${protocols.join(", ")}`] : []),
        ...(cookies === undefined ? [] : [`Cookie: ${cookies}`]),
    ];
    await connection.write(encodeText(`${lines.join("\r\n")}\r\n\r\n`));

    const [statusLine = "", ...fields] = (await readHead(connection.reader)).split(/\r?\n/);
    const all = (name: string): string[] =>
        fields
            .filter(field => field.toLowerCase().startsWith(`${name}:`))
            .map(field => field.slice(name.length + 1).trim());
    jar.keep(port, path, all("set-cookie"));
    if (!/^HTTP\/1\.[01] 101\b/.test(statusLine))
        throw new Error(`The server responded with "${statusLine.slice(0, 100)}" instead of status 101.`);
    if (all("upgrade")[0]?.toLowerCase() !== "websocket" || !/\bupgrade\b/i.test(all("connection").join()))
        throw new Error("The server's response lacks the Upgrade or Connection header.");
    if (all("sec-websocket-accept")[0] !== toBase64(sha1(encodeText(key + ACCEPT_SUFFIX))))
        throw new Error("The server's Sec-WebSocket-Accept header is wrong.");
    if (all("sec-websocket-extensions").join("") !== "")
        throw new Error("The server chose an extension that was not offered.");
    const [protocol = ""] = all("sec-websocket-protocol");
    if (protocol === "" ? protocols.length > 0 : !protocols.includes(protocol))
        throw new Error("The server did not choose one of the offered subprotocols.");
    return protocol;
}

/** Byte by byte, since frames may follow at once. */
async function readHead(reader: ByteReader): Promise<string> {
    let head = "";
    while (!/\n\r?\n$/.test(head.slice(-3))) {
        if (head.length >= LONGEST_HEAD) throw new Error("The server's response headers are too long.");
        head += String.fromCharCode(...(await reader.read(1)));
    }
    return head;
}
