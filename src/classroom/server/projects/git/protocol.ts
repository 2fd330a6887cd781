/** The parts of git's wire format that the server reads or writes itself: gitprotocol-pack(5). */

const FLUSH = Buffer.from("0000");

/** The side-band's channels. */
const [DATA, MESSAGE, FATAL] = ["\x01", "\x02", "\x03"];

/** A proxy drops a response that is silent for a minute. */
const KEEPALIVE_MILLISECONDS = 5_000;

export const packet = (text: string): Buffer =>
    Buffer.from((Buffer.byteLength(text) + 4).toString(16).padStart(4, "0") + text);

export const gitResponse = (body: Buffer | ReadableStream, type: string): Response =>
    new Response(body instanceof ReadableStream ? body : new Uint8Array(body), {
        // nginx would hold the keepalives back
        headers: { "content-type": `application/x-git-${type}`, "x-accel-buffering": "no" },
    });

/** Before a large push, git sends an empty one to try the password. `head`, here and below: the start of a push's request. */
export const isProbe = (head: Buffer): boolean => head.subarray(0, 4).equals(FLUSH);

/** The refs that a push wants to change. undefined if their list does not end within `head`. */
export function refsNamed(head: Buffer): string[] | undefined {
    const refs: string[] = [];
    for (let at = 0; at + 4 <= head.byteLength;) {
        const length = parseInt(head.toString("latin1", at, at + 4), 16);
        if (length === 0) return refs;
        if (!(length > 4)) break;
        const ref = /^[0-9a-f]+ [0-9a-f]+ ([^\0\n]+)/.exec(head.toString("utf8", at + 4, at + length))?.[1];
        if (ref !== undefined) refs.push(ref);
        at += length;
    }
    return undefined;
}

const hasSideBand = (head: Buffer): boolean => /^[^\0]*\0[^\0\n]*side-band-64k/.test(head.toString("latin1"));

/** git prints each after "remote:", also with --quiet. */
const messages = (lines: readonly string[]): Buffer[] => lines.map(line => packet(`${MESSAGE}${line}\n`));

/** `response`: that of receive-pack. */
export const withNotes = (head: Buffer, response: Buffer, notes: readonly string[]): Buffer =>
    hasSideBand(head) ? Buffer.concat([...messages(notes), response]) : response;

/** Of a push that fails with an HTTP status, git shows nothing but the number. */
export const fatalError = (text: string): Buffer => Buffer.concat([packet(`${FATAL}${text}\n`), FLUSH]);

/** After a fatal error git goes on to print "Everything up-to-date", so each ref is rejected by name where possible. */
export function rejection(head: Buffer, text: string): Buffer {
    const refs = refsNamed(head);
    if (!refs || !hasSideBand(head)) return fatalError(text);
    const report = [...["unpack ok\n", ...refs.map(ref => `ng ${ref} not saved\n`)].map(packet), FLUSH];
    return Buffer.concat([...messages([text]), ...report.map(line => packet(DATA + line.toString())), FLUSH]);
}

/** Keeps the connection alive until `result` is there. */
export function pushResponse(head: Buffer, result: Promise<Buffer>): Response {
    let timer: NodeJS.Timeout | undefined;
    const body = new ReadableStream<Uint8Array>({
        async start(stream) {
            const notice = messages(["Your push has arrived and is waiting its turn. The wait does not make it late."]);
            if (hasSideBand(head))
                timer = setInterval(() => stream.enqueue(notice.pop() ?? packet(DATA)), KEEPALIVE_MILLISECONDS);
            // after a cancel this throws, which the stream ignores
            stream.enqueue(await result.finally(() => clearInterval(timer)));
            stream.close();
        },
        cancel: () => clearInterval(timer),
    });
    return gitResponse(body, "receive-pack-result");
}
