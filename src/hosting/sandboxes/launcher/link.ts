/** One connection to a sandbox's launcher. Its side is vm-images/sandbox/launcher/requests.go. */
import type { Duplex } from "node:stream";
import * as v from "valibot";
import type { TimeLimit } from "../../../machine/remote/protocol";
import { MESSAGE_BYTES } from "../../../machine/remote/resumable-stream";
import { within } from "../../../shared/async/abort";
import type { Driver, SandboxContainer } from "../drivers/driver";
import { END_REASONS, endedError, type EndReason } from "../errors";
import { FrameSplitter } from "../frames";

/** The launcher serves only those who claimed it. */
export interface Claimant {
    owner: string;
    /** The id that the page gave its machine. */
    guest: string;
}

export type ClaimantRequest =
    /** Milliseconds. */
    | { op: "claim"; limits: Record<TimeLimit, number> }
    | { op: "page"; stream: string; resumeAt: number | undefined }
    /** `sole`: the sandbox ends with this connection. */
    | { op: "internet"; sole: boolean }
    | { op: "end"; reason: EndReason };

export type LauncherRequest = { op: "watch" } | (Claimant & ClaimantRequest);

const [DATA, JSON_TEXT] = [0, 1];
const HEADER_BYTES = 5;

/** Milliseconds. */
const REPLY_TIMEOUT = 30_000;

const endedSchema = v.object({ kind: v.literal("ended"), reason: v.fallback(v.picklist(END_REASONS), "gone") });

export class LauncherLink {
    readonly #frames = new FrameSplitter(HEADER_BYTES, MESSAGE_BYTES);
    readonly #chunks: AsyncIterator<Buffer>;

    constructor(private readonly stream: Duplex) {
        stream.on("error", () => undefined); // `next` rejects with it
        this.#chunks = stream.iterator({ destroyOnReturn: false }) as AsyncIterator<Buffer>;
    }

    /** Bytes that the launcher has not taken yet. */
    get backlog(): number {
        return this.stream.writableLength;
    }

    send(message: Uint8Array | object): void {
        const isData = message instanceof Uint8Array;
        const payload = isData ? message : Buffer.from(JSON.stringify(message));
        const header = Buffer.alloc(HEADER_BYTES, isData ? DATA : JSON_TEXT);
        header.writeUInt32BE(payload.length, 1);
        this.stream.write(Buffer.concat([header, payload]));
    }

    /** Bytes, or parsed JSON. Rejects with "gateway.*" if the launcher says why it ends, and otherwise at the stream's end. */
    async next(): Promise<unknown> {
        let frame = this.#frames.next();
        for (; !frame; frame = this.#frames.next()) {
            const chunk = await this.#chunks.next();
            if (chunk.done) throw new Error("the connection to the sandbox has closed");
            this.#frames.add(chunk.value);
        }
        if (frame.type === DATA) return frame.payload;
        const message: unknown = JSON.parse(frame.payload.toString());
        const ended = v.safeParse(endedSchema, message);
        if (ended.success) throw endedError(ended.output.reason);
        return message;
    }

    /** After the reply to "internet", the agent's plain stream. Bytes that came with the reply belong to an earlier session. */
    async unframed(): Promise<Duplex> {
        await this.#chunks.return!();
        return this.stream;
    }

    readonly close = (): void => void this.stream.destroy();
}

export interface Opened {
    link: LauncherLink;
    reply: unknown;
}

/** The caller closes the link. Rejects as the driver and `next` do. */
export async function openLink(driver: Driver, container: SandboxContainer, request: LauncherRequest): Promise<Opened> {
    const link = new LauncherLink(await driver.connect(container));
    try {
        link.send(request);
        return { link, reply: await within(link.next(), REPLY_TIMEOUT, `The sandbox ${container.name}`) };
    } catch (thrown) {
        link.close();
        throw thrown;
    }
}
