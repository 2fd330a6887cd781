/**
 * Static hosts limit the size of a file, so a site stores a large one in parts. Its own path then holds a pointer: a
 * marker line, then JSON that lists the parts. The parts lie in the same folder and are named by their content.
 *
 * A reader needs no index, no request that fails, no `Range` and no `Content-Length`, none of which every host gets
 * right. Whoever wants a range of the file takes it from the joined stream, which fetches a part only when it gets there.
 */
import * as v from "valibot";
import { concatBytes, decodeText, encodeText, readAll, type Bytes } from "./bytes";
import { DrydockError } from "../errors";
import { msg, type Translatable } from "../i18n/message";

/** Bytes. Cloudflare Pages refuses files above 25 MiB. */
export const LARGEST_FILE = 24 << 20;

const MARKER = "drydock-split-file\n";
const FORMAT = 1;
/** Bytes: room for ten thousand parts. */
const LARGEST_POINTER = 1 << 20;

const content = v.object({
    bytes: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
    sha256: v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)),
});
const pointerSchema = v.pipe(
    v.object({ format: v.literal(FORMAT), ...content.entries, parts: v.array(content) }),
    v.check(
        ({ bytes, parts }) => parts.reduce((sum, part) => sum + part.bytes, 0) === bytes,
        "its parts do not add up",
    ),
);

/** Size and SHA-256 of the whole file, and of each part in order. */
export type SplitFile = Omit<v.InferOutput<typeof pointerSchema>, "format">;

/** Where a part of the file at `path` is. `path` may also be an address without a query. */
export const partPath = (path: string, { sha256 }: { sha256: string }): string =>
    `${path.slice(0, path.lastIndexOf("/") + 1)}part-${sha256}`;

export const pointerTo = ({ bytes, sha256, parts }: SplitFile): Bytes =>
    encodeText(`${MARKER}${JSON.stringify({ format: FORMAT, bytes, sha256, parts })}\n`);

const isPointer = (start: Uint8Array): boolean => decodeText(start.subarray(0, MARKER.length)) === MARKER;

/** undefined: `stored` is the file itself. Throws "file.parts-damaged". */
export function parsePointer(stored: Uint8Array): SplitFile | undefined {
    if (!isPointer(stored)) return undefined;
    try {
        return v.parse(pointerSchema, JSON.parse(decodeText(stored.subarray(MARKER.length))));
    } catch (thrown) {
        throw damaged(msg("The list of a large file's parts is damaged, or needs a newer Drydock."), thrown);
    }
}

const damaged = (message: Translatable, cause?: unknown): DrydockError =>
    new DrydockError("file.parts-damaged", message, msg("Whoever hosts Drydock can upload the site again."), { cause });

type Body = ReadableStream<Bytes>;

/**
 * The content of the file at `path`, given what is stored there. `open` gets the path of a part. `split` is undefined
 * if the file is stored whole. The stream fails if a part has the wrong size; checking hashes is left to the caller.
 */
export async function joinParts(
    path: string,
    stored: Body,
    open: (path: string) => Promise<Body>,
): Promise<{ body: Body; split?: SplitFile }> {
    const { start, body } = await peek(stored, MARKER.length);
    if (!isPointer(start)) return { body };
    const split = parsePointer(await readAll(body, LARGEST_POINTER))!;
    return { split, body: concatenate(path, split, open) };
}

/** At least `length` bytes, unless the stream is shorter, and a stream that still has them. */
async function peek(stream: Body, length: number): Promise<{ start: Bytes; body: Body }> {
    const reader = stream.getReader();
    let start: Bytes = new Uint8Array();
    while (start.byteLength < length) {
        const { done, value } = await reader.read();
        if (done) break;
        start = start.byteLength === 0 ? value : concatBytes([start, value]);
    }
    const body = new ReadableStream<Bytes>({
        start: controller => void (start.byteLength > 0 && controller.enqueue(start)),
        async pull(controller) {
            const { done, value } = await reader.read();
            if (done) controller.close();
            else controller.enqueue(value);
        },
        cancel: reason => reader.cancel(reason),
    });
    return { start, body };
}

function concatenate(path: string, { parts }: SplitFile, open: (path: string) => Promise<Body>): Body {
    const left = [...parts];
    let current: { reader: Promise<ReadableStreamDefaultReader<Bytes>>; missing: number } | undefined;
    const cancel = async (reason?: unknown): Promise<void> => (await current?.reader)?.cancel(reason);
    return new ReadableStream<Bytes>(
        {
            async pull(controller) {
                while (left[0]) {
                    const reader = current?.reader ?? open(partPath(path, left[0])).then(body => body.getReader());
                    current ??= { reader, missing: left[0].bytes };
                    const { done, value } = await (await reader).read();
                    current.missing -= value?.byteLength ?? 0;
                    if (done ? current.missing > 0 : current.missing < 0) {
                        await cancel();
                        throw damaged(
                            msg("A part of {path} does not have its {bytes} bytes.", { path, bytes: left[0].bytes }),
                        );
                    }
                    if (!done) return controller.enqueue(value);
                    current = undefined;
                    left.shift();
                }
                controller.close();
            },
            cancel,
        },
        // nothing is fetched for a caller that only wants the size
        { highWaterMark: 0 },
    );
}
