/** Loads the guest's images, style sheets and scripts into blobs, since the policy lets the browser load nothing else. */
import pLimit from "p-limit";
import { type Bytes, readAll } from "../../../../shared/bytes/bytes";
import { messageOf } from "../../../../shared/errors";
import { LARGEST_BODY } from "../limits";
import { baseUrl, decode, guestResource } from "./context";
import { guestFetch } from "./fetch";
import { rewriteScript } from "./rewrite-script";
import { rewriteCss } from "./rewrite-urls";

/** An address that always fails, so that the browser itself fires the element's error event. */
const FAILED = "blob:null/failed";

/** Levels of `@import`; this also ends a cycle. */
const DEEPEST_IMPORT = 5;

/** A browser's connections to one server. */
const inTurn = pLimit(6);

/** Bytes of images and media that are kept for reuse. A page that reloads a chart for hours must not fill the memory. */
const CACHE_BYTES = 256 << 20;
const files = new Map<string, { blob: Promise<string>; bytes: number }>();
let cachedBytes = 0;

export const blobUrl = (content: BlobPart, type: string): string => URL.createObjectURL(new Blob([content], { type }));

async function load(
    url: URL,
    convert: (bytes: Bytes, type: string, from: string) => string | Promise<string>,
): Promise<string> {
    try {
        const { response, bytes } = await inTurn(async () => {
            const response = await guestFetch(url);
            return { response, bytes: response.body ? await readAll(response.body, LARGEST_BODY) : new Uint8Array() };
        });
        if (!response.ok) throw new Error(`status ${response.status}`);
        return await convert(bytes, response.headers.get("Content-Type") ?? "", response.url);
    } catch (thrown) {
        console.error(`Failed to load ${url}: ${messageOf(thrown)}`);
        return FAILED;
    }
}

/** An image, font or other file. None of these functions rejects. */
export async function loadFile(url: URL): Promise<string> {
    const key = url.href.split("#", 1)[0]!;
    let file = files.get(key);
    if (!file) {
        const blob = load(url, (bytes, type) => {
            cachedBytes += file!.bytes = bytes.length;
            evict();
            return blobUrl(bytes, type);
        });
        files.set(key, (file = { blob, bytes: 0 }));
    }
    const blob = await file.blob;
    if (blob === FAILED) files.delete(key);
    return blob + url.hash;
}

function evict(): void {
    for (const [key, { blob, bytes }] of files) {
        if (cachedBytes <= CACHE_BYTES) return;
        if (bytes === 0) continue; // still loading
        files.delete(key);
        cachedBytes -= bytes;
        void blob.then(url => URL.revokeObjectURL(url));
    }
}

export const loadScript = (url: URL): Promise<string> =>
    load(url, (bytes, type, from) =>
        blobUrl(
            `${rewriteScript(decode(bytes, type), "classic", from)}\n//# sourceURL=${from}`,
            "text/javascript;charset=utf-8",
        ),
    );

export const loadStyleSheet = (url: URL, depth = 0): Promise<string> =>
    load(url, async (bytes, type, from) =>
        blobUrl(await embedInCss(decode(bytes, type), from, depth), "text/css;charset=utf-8"),
    );

/** `css` with blobs in place of the guest's addresses. */
export const embedInCss = (css: string, base: string = baseUrl(), depth = 0): Promise<string> =>
    rewriteCss(css, async (reference, isImport) => {
        const url = guestResource(reference, base);
        if (!url) return undefined;
        if (!isImport) return loadFile(url);
        return depth < DEEPEST_IMPORT ? loadStyleSheet(url, depth + 1) : FAILED;
    });
