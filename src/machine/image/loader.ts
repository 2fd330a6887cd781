/** Fetches whole files of an image, checks their size and hash, and reports progress. */
import { within } from "../../shared/async/abort";
import { toHex, type Bytes } from "../../shared/bytes/bytes";
import { DrydockError, isAbort } from "../../shared/errors";
import { joinParts } from "../../shared/bytes/split-file";
import { basePath } from "./base";
import { sha256 } from "./digest";
import { damaged, unreachable, wrongFormat } from "../errors";
import type { ImageFile, ImageManifest } from "./image";
import { parseManifest } from "./manifest";

/**
 * `fetch`, narrowed to what this layer uses. Under Node it also reads `file:` addresses. With `integrity`, it rejects
 * content with a different hash before handing any of it over.
 */
export type FetchFile = (
    url: string,
    options?: Pick<RequestInit, "cache" | "mode" | "priority" | "integrity"> & { signal?: AbortSignal },
) => Promise<Response>;

/** A server that has been silent for this many milliseconds is gone. */
const SILENCE_LIMIT = 30_000;

function refuseFailed({ ok, body, status }: Response, path: string): void {
    if (!ok || !body) throw unreachable(path, new Error(`status ${status}`));
}

export class ImageLoader {
    /** Bytes fetched so far, whole image files only. */
    fetchedBytes = 0;
    /** Whether the last manifest came with a Content-Encoding. */
    hostCompresses = false;

    constructor(
        readonly base: string,
        readonly fetchFile: FetchFile,
        /** Milliseconds. */
        readonly silenceLimit = SILENCE_LIMIT,
    ) {}

    /** Absolute address of a file of the image. */
    urlOf(file: ImageFile): string {
        return new URL(file.path, this.base).href;
    }

    async manifest(): Promise<ImageManifest> {
        // not named after its content: never take it from the cache without asking
        return this.#readManifest(await this.#request("image.json", "no-cache"), "image.json");
    }

    /** The manifest of a base that the site may have besides that of image.json; undefined if it says that it has not. */
    async baseManifest(id: string): Promise<ImageManifest | undefined> {
        const path = basePath(id);
        const response = await this.#request(path, "no-cache"); // a base may be pruned at any time
        return response.status === 404 ? undefined : this.#readManifest(response, path);
    }

    async #readManifest(response: Response, path: string): Promise<ImageManifest> {
        refuseFailed(response, path);
        this.hostCompresses = response.headers.has("Content-Encoding");
        const text = await within(response.text(), this.silenceLimit, path).catch(thrown => {
            throw unreachable(path, thrown);
        });
        this.fetchedBytes += text.length;
        if (text.trimStart().startsWith("<")) throw wrongFormat(`${path} is a web page`);
        return parseManifest(text);
    }

    /**
     * The whole file. A file that does not match is fetched once more, bypassing the browser's cache; then this rejects
     * with "image.damaged". Rejects with "image.unreachable" if the file cannot be fetched. `onProgress`: bytes of this
     * file so far.
     */
    async file(file: ImageFile, onProgress: (loaded: number) => void = () => undefined): Promise<Bytes> {
        try {
            return await this.#attempt(file, "default", onProgress);
        } catch (thrown) {
            if (isAbort(thrown)) throw thrown;
            onProgress(0);
            return await this.#attempt(file, "reload", onProgress);
        }
    }

    /** The content of a file, joined if the site stores it in parts. Unchecked. Rejects with "image.unreachable". */
    async open(path: string, cache: RequestCache): Promise<ReadableStream<Bytes>> {
        const stored = async (path: string): Promise<ReadableStream<Bytes>> => {
            const response = await this.#request(path, cache);
            refuseFailed(response, path);
            return response.body as ReadableStream<Bytes>;
        };
        const joined = joinParts(path, await stored(path), stored);
        try {
            return (await within(joined, this.silenceLimit, path)).body;
        } catch (thrown) {
            throw unreachable(path, thrown);
        }
    }

    async #attempt(file: ImageFile, cache: RequestCache, onProgress: (loaded: number) => void): Promise<Bytes> {
        const bytes = await this.#read(await this.open(file.path, cache), file, onProgress);
        if (toHex(await sha256(bytes)) !== file.sha256)
            throw damaged(file.path, new Error("its sha256 differs from the manifest's"));
        return bytes;
    }

    async #request(path: string, cache: RequestCache): Promise<Response> {
        const url = new URL(path, this.base).href;
        try {
            return await within(this.fetchFile(url, { cache }), this.silenceLimit, url);
        } catch (thrown) {
            throw unreachable(path, thrown);
        }
    }

    async #read(body: ReadableStream<Bytes>, file: ImageFile, onProgress: (loaded: number) => void): Promise<Bytes> {
        const bytes = new Uint8Array(file.bytes);
        const reader = body.getReader();
        let size = 0;
        try {
            for (;;) {
                const { done, value } = await within(reader.read(), this.silenceLimit, file.path);
                if (done) break;
                if (size + value.byteLength > bytes.byteLength)
                    throw damaged(file.path, new Error(`more than ${file.bytes} bytes`));
                bytes.set(value, size);
                size += value.byteLength;
                this.fetchedBytes += value.byteLength;
                onProgress(size);
            }
        } catch (thrown) {
            reader.cancel().catch(() => undefined); // the body has already failed, or is useless
            if (thrown instanceof DrydockError && thrown.code === "image.damaged") throw thrown;
            throw unreachable(file.path, thrown);
        }
        if (size !== file.bytes) throw damaged(file.path, new Error(`${size} bytes, not ${file.bytes}`));
        return bytes;
    }
}
