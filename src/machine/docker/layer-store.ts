/**
 * How the engine stores a layer. This is the private format of Docker 26 to 28 with overlay2: after an upgrade of the
 * engine, run tests/machine/preloaded-layers.test.ts and tests/machine/unpacked-pulls.test.ts.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { encodeText, toHex } from "../../shared/bytes/bytes";

export const ENGINE_HOME = "/var/lib/docker";
/** Has a folder for each layer, named by its cache id. */
export const LAYER_FOLDERS = `${ENGINE_HOME}/overlay2`;
export const ENGINE_RECORDS = `${ENGINE_HOME}/image/overlay2`;

/** Exists in a guest whose engine looks on the disk for a layer that it does not know. */
export const FINDS_NEW_LAYERS = "/usr/libexec/drydock/engine-finds-new-layers";

/** In front of the name of what a layer removes. */
export const WHITEOUT = ".wh.";
/** In a folder whose content in lower layers is hidden. */
export const OPAQUE = ".wh..wh..opq";
/** What overlayfs has in its place, with the value "y". */
export const OPAQUE_XATTR = "trusted.overlay.opaque";

export interface StoredLayer {
    chainId: string;
    cacheId: string;
    /** Short names of it and of those below it, for a mount's options. */
    links: string[];
}

export const hexDigestOf = (text: string): string => toHex(sha256(encodeText(text)));

/** "sha256/HEX" */
export const digestPath = (digest: string): string => digest.replace(":", "/");

export const chainIdOf = (diffId: string, below: string | undefined): string =>
    below ? `sha256:${hexDigestOf(`${below} ${diffId}`)}` : diffId;

export const recordFolderOf = (chainId: string): string => `${ENGINE_RECORDS}/layerdb/${digestPath(chainId)}`;

/** By this file a pull knows that it has a blob already. It holds the layer's diff id. */
export const blobRecordOf = (digest: string): string =>
    `${ENGINE_RECORDS}/distribution/diffid-by-digest/${digestPath(digest)}`;

/** The content of the file "lower" of the layer above this one. */
export const lowerOf = (below: StoredLayer | undefined): string =>
    below?.links.map(link => `l/${link}`).join(":") ?? "";

export interface NewLayer {
    diffId: string;
    /** 64 hex digits, which the engine draws at random. */
    cacheId: string;
    /** Of its files and links, each counted once. */
    bytes: number;
    tarSplit: Uint8Array;
}

type Files = Record<string, string | Uint8Array>;

/** `folder`: the files beside "diff" in the layer's folder. `record`: those in its `recordFolderOf`. */
export function describeLayer(
    { diffId, cacheId, bytes, tarSplit }: NewLayer,
    below: StoredLayer | undefined,
): StoredLayer & { folder: Files; record: Files } {
    const link = cacheId
        .slice(0, 26)
        .toUpperCase()
        .replace(/[0189]/g, digit => "WXYZ"["0189".indexOf(digit)]!);
    return {
        chainId: chainIdOf(diffId, below?.chainId),
        cacheId,
        links: [link, ...(below?.links ?? [])],
        // the engine mounts a committed layer only for reading
        folder: { link, committed: "", ...(below && { lower: lowerOf(below) }) },
        record: {
            "cache-id": cacheId,
            diff: diffId,
            size: String(bytes),
            "tar-split.json.gz": tarSplit,
            ...(below && { parent: below.chainId }),
        },
    };
}
