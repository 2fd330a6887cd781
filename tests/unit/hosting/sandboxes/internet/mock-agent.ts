/** A sandbox's second agent in memory: it makes requests, has a disk, and can send any bytes. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { Duplex } from "node:stream";
import { onTestFinished } from "vitest";
import { GuestNetwork } from "../../../../../src/hosting/gateway/guest-network";
import { serveInternet, type InternetSources } from "../../../../../src/hosting/sandboxes/internet/serve-internet";
import { encodeFrame, FRAME, FrameReader, writeData } from "../../../../../src/machine/agent/frames";
import { bodyOf } from "../../../../../src/machine/agent/http";
import { YamuxStream, type StreamCarrier } from "../../../../../src/machine/agent/yamux-stream";
import { deferred } from "../../../../../src/shared/async/deferred";
import { readAll, type Bytes } from "../../../../../src/shared/bytes/bytes";
import { dataFrame, FLAGS, frame, line, settle, TYPES } from "../../../machine/agent/hand-made";
import { clientOf, makeBundle } from "../../../sandbox/internet/hub/fixtures";
import { scratch } from "../../mirror/upstream";

const ignore = (): void => undefined;

export class MockAgent {
    /** Writes fail as on a full disk. */
    full = false;
    readonly greeted = deferred<void>();
    /** The gateway's end. It writes one frame at a time. */
    readonly link = new Duplex({
        read: ignore,
        write: (bytes: Buffer, _encoding, done) => {
            this.#receive(bytes);
            done();
        },
    });
    readonly #streams = new Map<number, YamuxStream>();
    #lastId = 0;
    readonly #carrier: StreamCarrier = {
        sendData: async (id, body) => this.send(dataFrame(id, body as Bytes)),
        sendWindow: (id, delta) => this.send(frame(TYPES.window, 0, id, delta)),
        sendEnd: id => this.send(frame(TYPES.window, FLAGS.fin, id, 0)),
        sendReset: id => this.send(frame(TYPES.window, FLAGS.rst, id, 0)),
        forget: id => void this.#streams.delete(id),
    };

    constructor(readonly disk: Map<string, Bytes>) {}

    send(bytes: Uint8Array): void {
        this.link.push(bytes);
    }

    /** Sends a request's first line. */
    async begin(url: string, fields: object = {}): Promise<YamuxStream> {
        const stream = this.#add((this.#lastId += 2));
        this.send(frame(TYPES.window, FLAGS.syn, stream.id, 0));
        await stream.write(line({ op: "fetch", method: "GET", url, headers: [], ...fields }));
        return stream;
    }

    async fetch({ url, method, headers, body }: Request): Promise<Response> {
        const stream = await this.begin(url, { method, headers: [...headers], body: body !== null });
        if (body)
            writeData(stream, await readAll(body))
                .then(() => stream.write(encodeFrame(FRAME.end)))
                .catch(ignore); // the response came first
        const input = new FrameReader(stream);
        const reply = await input.json();
        if (!reply.ok) return Response.json(reply.error, { status: 502 });
        const content = await readAll(bodyOf(input, () => stream.end(), ignore));
        return new Response(content.byteLength > 0 ? content : null, { ...reply, statusText: reply.reason as string });
    }

    #add(id: number): YamuxStream {
        const stream = new YamuxStream(id, this.#carrier);
        this.#streams.set(id, stream);
        return stream;
    }

    #receive(bytes: Buffer): void {
        if (bytes[0] === 0xff) return this.send(bytes); // the preamble
        if (bytes[1] === TYPES.ping) return;
        const [flags, id] = [bytes.readUInt16BE(2), bytes.readUInt32BE(4)];
        if (flags & FLAGS.syn) this.#operate(this.#add(id)).catch(ignore); // the gateway has reset it
        const stream = this.#streams.get(id);
        if (bytes[1] === TYPES.data) stream?.accept(new Uint8Array(bytes.subarray(12)));
        else stream?.allow(bytes.readUInt32BE(8));
        if (flags & FLAGS.fin) stream?.acceptEnd();
        if (flags & FLAGS.rst) stream?.acceptFailure(new Error("reset by the gateway"));
    }

    /** Unlike the real agent, it ignores the limit of a read. */
    async #operate(stream: YamuxStream): Promise<void> {
        const input = new FrameReader(stream);
        const { op, from = "", path = from, to = "" } = (await input.json()) as Record<string, string | undefined>;
        const content = op === "write" ? await readAll(bodyOf(input, ignore, ignore)) : this.disk.get(path);
        if (op === "read" && !content) await stream.write(line({ error: { code: "agent.not-found" } }));
        else if (op === "write" && this.full) await stream.write(line({ error: { code: "agent.no-space" } }));
        else {
            if (op === "write") this.disk.set(path, content!);
            for (const [name, bytes] of op === "rename" || op === "remove" ? [...this.disk] : []) {
                if (!`${name}/`.startsWith(`${path}/`)) continue;
                this.disk.delete(name);
                if (op === "rename") this.disk.set(to + name.slice(path.length), bytes);
            }
            await stream.write(line({ ok: true, version: "1" }));
            if (op === "read") await writeData(stream, content!).then(() => stream.write(encodeFrame(FRAME.end)));
            if (op === "hello") stream.onPeerEnd = () => this.greeted.resolve();
        }
        stream.end();
    }
}

export const catalogue = makeBundle();

/** A catalogue with nginx and one package of Debian. */
export function makeSources(more: Partial<InternetSources> = {}): InternetSources & { imageFolder: string } {
    const imageFolder = scratch();
    const debian = { files: {}, packages: [{ name: "tool", version: "1.2.3+really1.2.2-1~deb13u1+b1", summary: "" }] };
    for (const [path, bytes] of new Map(catalogue.files).set("debian/index.json", line(debian))) {
        const file = join(imageFolder, "internet", path);
        mkdirSync(dirname(file), { recursive: true });
        writeFileSync(file, bytes);
    }
    return { mirror: undefined, frozenFor: async () => [], ...more, imageFolder };
}

export async function connect(sources: InternetSources = makeSources(), disk = new Map<string, Bytes>()) {
    const agent = new MockAgent(disk);
    const network = new GuestNetwork();
    const stop = new AbortController();
    const served = serveInternet(agent.link, network, sources, stop.signal);
    served.catch(ignore); // a test that expects it awaits it
    onTestFinished(() => stop.abort());
    await agent.greeted.promise;
    await settle();
    const client = clientOf(request => agent.fetch(request));
    const text = async (url: string): Promise<string> => (await client.raw("GET", url)).text();
    return { agent, network, served, stop: () => stop.abort(), text, ...client };
}
