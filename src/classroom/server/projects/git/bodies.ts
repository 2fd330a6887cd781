/** Receives the bodies of git's requests. A push goes to disk as it arrives, so a slow one takes no memory and no turn. */
import { appendFile, mkdir, readFile, rm } from "node:fs/promises";
import { dirname } from "node:path";
import { LIMITS } from "../../../api/limits";
import { refusal } from "../../refusal";

/** Bytes at the start of a push, in which it must have named its refs. */
const HEAD_BYTES = 128 << 10;

/** A push that has arrived. */
export interface Upload {
    head: Buffer;
    /** Rejects with the reason if the push could not be kept. */
    read(): Promise<Buffer>;
    /** Never rejects. */
    discard(): Promise<void>;
}

const busy = () => refusal("class.busy", "The class server is busy with other uploads.", "Try again in a minute.");

/** Passes on the unpacked chunks, one at a time. Rejects with "class.too-slow", and as `write` does. */
async function receive({ body, headers }: Request, write: (chunk: Uint8Array) => void | Promise<void>): Promise<void> {
    const unpacked = isPacked(headers) ? body?.pipeThrough(new DecompressionStream("gzip")) : body;
    let refused: unknown;
    const sink = new WritableStream<Uint8Array>({
        async write(chunk) {
            try {
                await write(chunk);
            } catch (thrown) {
                throw (refused = thrown);
            }
        },
    });
    // cancelling would close the connection before the refusal is sent
    const options = { signal: AbortSignal.timeout(LIMITS.transferSeconds * 1_000), preventCancel: true };
    await unpacked?.pipeTo(sink, options).catch(() => {
        throw (
            refused ??
            refusal("class.too-slow", "The request did not arrive whole and in time.", "Check the network connection.")
        );
    });
}

const isPacked = (headers: Headers): boolean => headers.get("content-encoding") === "gzip";

export class Bodies {
    #inMemory = 0;
    #onDisk = 0;

    /** Of a fetch. Rejects with "class.too-large", "class.too-slow" or "class.busy". */
    async read(request: Request): Promise<Buffer> {
        const chunks: Uint8Array[] = [];
        let size = 0;
        try {
            await receive(request, chunk => {
                size += chunk.byteLength;
                this.#inMemory += chunk.byteLength;
                if (size > LIMITS.fetchBytes)
                    throw refusal(
                        "class.too-large",
                        "The request names too many commits.",
                        "Clone the repository again.",
                    );
                if (this.#inMemory > LIMITS.bufferedBytes) throw busy();
                chunks.push(chunk);
            });
            return Buffer.concat(chunks);
        } finally {
            this.#inMemory -= size;
        }
    }

    /** Never rejects. A push that cannot be kept is still read to its end, or git would report a broken connection. */
    async spool(request: Request, file: string): Promise<Upload> {
        let head = Buffer.alloc(0);
        let [size, kept] = [0, 0];
        let failure: unknown;
        const keep = async (chunk: Uint8Array): Promise<void> => {
            if (size > LIMITS.pushBytes)
                throw refusal(
                    "class.too-large",
                    `A push can have at most ${LIMITS.pushBytes >> 20} MB.`,
                    "Take large files out of the commits that you have not pushed.",
                );
            if (this.#onDisk + chunk.byteLength > LIMITS.queuedPushBytes) throw busy();
            const isFirst = kept === 0;
            kept += chunk.byteLength;
            this.#onDisk += chunk.byteLength;
            if (isFirst) await mkdir(dirname(file), { recursive: true });
            await appendFile(file, chunk);
        };
        const discard = async (): Promise<void> => {
            this.#onDisk -= kept;
            kept = 0;
            // the next start empties the folder
            await rm(file, { force: true }).catch(() => undefined);
        };
        await receive(request, async chunk => {
            if (size < HEAD_BYTES) head = Buffer.concat([head, chunk.subarray(0, HEAD_BYTES - size)]);
            size += chunk.byteLength;
            if (!failure) await keep(chunk).catch((thrown: unknown) => ((failure = thrown), discard()));
            // a few megabytes can unpack to gigabytes
            if (failure && isPacked(request.headers)) throw failure;
        }).catch((thrown: unknown) => (failure ??= thrown));
        return {
            head,
            async read() {
                if (failure) throw failure;
                return size === 0 ? head : readFile(file);
            },
            discard,
        };
    }
}
