/** WebSocket framing for a client without extensions (RFC 6455, section 5). */
import { type Bytes, concatBytes, encodeText } from "../../../shared/bytes/bytes";
import type { ByteReader } from "../../../shared/bytes/byte-reader";
import { LARGEST_MESSAGE } from "./protocol";

export const OPCODE = { continuation: 0, text: 1, binary: 2, close: 8, ping: 9, pong: 10 } as const;
export const CLOSE = { goingAway: 1001, protocolError: 1002, noCode: 1005, invalidText: 1007, tooLarge: 1009 } as const;

/** The peer broke the protocol or a limit; `code` goes into the close frame. */
export class SocketViolation extends Error {
    constructor(
        readonly code: number,
        message: string,
    ) {
        super(message);
    }
}

export const tooLarge = (): SocketViolation =>
    new SocketViolation(CLOSE.tooLarge, `The preview allows ${LARGEST_MESSAGE >> 20} MiB in one WebSocket message.`);

const malformed = (what: string) => new SocketViolation(CLOSE.protocolError, `The server sent ${what}.`);

export type Incoming =
    | { kind: "message"; data: string | ArrayBuffer; bytes: number }
    | { kind: "ping"; payload: Bytes }
    | { kind: "close"; code: number; reason: string };

/** One final, masked frame. */
export function encodeFrame(opcode: number, payload: Uint8Array): Bytes {
    const { length } = payload;
    const extended = length < 126 ? 0 : length < 65_536 ? 2 : 8;
    const start = 2 + extended + 4;
    const frame = new Uint8Array(start + length);
    const view = new DataView(frame.buffer);
    frame[0] = 0x80 | opcode;
    frame[1] = 0x80 | (extended === 0 ? length : extended === 2 ? 126 : 127);
    if (extended === 2) view.setUint16(2, length);
    if (extended === 8) view.setBigUint64(2, BigInt(length));
    const mask = crypto.getRandomValues(frame.subarray(start - 4, start));
    for (let at = 0; at < length; at++) frame[start + at] = payload[at]! ^ mask[at & 3]!;
    return frame;
}

export function closeFrame(code: number | undefined, reason = ""): Bytes {
    const hasCode = code !== undefined && code !== CLOSE.noCode;
    const parts = hasCode ? [Uint8Array.of(code >> 8, code & 0xff), encodeText(reason)] : [];
    return encodeFrame(OPCODE.close, concatBytes(parts));
}

/** The server's messages, reassembled, and its control frames. Throws `SocketViolation`, or when the stream ends. */
export async function* incoming(reader: ByteReader): AsyncGenerator<Incoming, never> {
    let message: { opcode: number; parts: Bytes[]; bytes: number } | undefined;
    for (;;) {
        const { final, opcode, length } = await readHeader(reader);
        if (opcode >= OPCODE.close) {
            if (!final || length > 125) throw malformed("a fragmented or oversized control frame");
            const payload = await reader.read(length);
            if (opcode === OPCODE.ping) yield { kind: "ping", payload };
            else if (opcode === OPCODE.close) yield closeOf(payload);
            continue;
        }
        if ((opcode === OPCODE.continuation) !== (message !== undefined)) throw malformed("fragments out of order");
        message ??= { opcode, parts: [], bytes: 0 };
        message.bytes += length;
        if (message.bytes > LARGEST_MESSAGE) throw tooLarge();
        if (length > 0) message.parts.push(await reader.read(length));
        if (!final) continue;
        const whole = concatBytes(message.parts);
        const data = message.opcode === OPCODE.text ? textOf(whole) : whole.buffer;
        message = undefined;
        yield { kind: "message", data, bytes: whole.length };
    }
}

async function readHeader(reader: ByteReader): Promise<{ final: boolean; opcode: number; length: number }> {
    const [first = 0, second = 0] = await reader.read(2);
    const opcode = first & 0x0f;
    if (first & 0x70 || !Object.values<number>(OPCODE).includes(opcode)) throw malformed("an unknown kind of frame");
    if (second & 0x80) throw malformed("a masked frame");
    const extended = second < 126 ? undefined : await reader.read(second === 126 ? 2 : 8);
    const length = extended?.reduce((sum, byte) => sum * 256 + byte, 0) ?? second;
    return { final: (first & 0x80) !== 0, opcode, length };
}

function closeOf(payload: Bytes): Incoming {
    if (payload.length === 0) return { kind: "close", code: CLOSE.noCode, reason: "" };
    const code = payload.length < 2 ? 0 : (payload[0]! << 8) | payload[1]!;
    const isValid = (code >= 1000 && code <= 1014 && (code < 1004 || code > 1006)) || (code >= 3000 && code <= 4999);
    if (!isValid) throw malformed("an invalid close code");
    return { kind: "close", code, reason: textOf(payload.subarray(2)) };
}

function textOf(bytes: Bytes): string {
    try {
        return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
    } catch {
        throw new SocketViolation(CLOSE.invalidText, "The server sent text that is not UTF-8.");
    }
}
