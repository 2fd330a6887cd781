/** Files inside a link: JSON, gzipped, in base64url. The checksum of gzip finds a link that was cut or changed. */
import * as v from "valibot";
import { decodeText, encodeText, fromBase64, readAll, toBase64, type Bytes } from "../../shared/bytes/bytes";
import { DrydockError } from "../../shared/errors";
import { msg, type Message } from "../../shared/i18n/message";
import { asText } from "../format/file-tree";
import { foldersAbove } from "../workspace/saved-files";
import { select, totalSize, type Incoming } from "../workspace/transfer/incoming";
import { TOTAL_LIMIT, type Listing } from "../workspace/workspace";
import { damagedLink, tooLargeForLink } from "./errors";
import { readSelection, type LinkFiles } from "./link-files";

/** Bytes of the JSON. A link of the greatest length could otherwise unpack to 24 MB. */
export const UNPACKED_LIMIT = 1_000_000;

const common = { path: v.string(), executable: v.optional(v.boolean()) };

const contentSchema = v.object({
    files: v.array(v.union([v.object({ ...common, text: v.string() }), v.object({ ...common, base64: v.string() })])),
    /** The empty ones. */
    folders: v.optional(v.array(v.string()), []),
});

/** What a link would hold of a workspace. Rejects with "link.too-large", and as `select` does for a bad name. */
export async function filesToShare(listing: Listing): Promise<LinkFiles> {
    const entries = listing.entries.map(({ path, kind, size, mode }): Incoming => {
        if (kind !== "file") return { kind: kind === "folder" ? kind : "link", path };
        return { kind, path, size, executable: (mode & 0o100) !== 0, read: () => listing.read(path, TOTAL_LIMIT) };
    });
    const selection = await select(entries, msg("The workspace")).catch((thrown: unknown) => {
        if (!(thrown instanceof DrydockError && thrown.code.startsWith("transfer.too-"))) throw thrown;
        const files = listing.entries.filter(({ kind }) => kind === "file");
        throw tooLargeForLink(
            msg(
                "The workspace is too large for a link: it has {size} in {count, plural, one {# file} other {# files and folders}}.",
                { size: kilobytes(totalSize(files)), count: listing.entries.length },
            ),
        );
    });
    requireRoom(totalSize(selection.files));
    return readSelection(selection);
}

/** Rejects with "link.too-large". */
export async function packFiles({ files, folders }: LinkFiles): Promise<string> {
    const filled = new Set([...files.map(({ path }) => path), ...folders].flatMap(foldersAbove));
    const content: v.InferOutput<typeof contentSchema> = {
        files: files.map(({ path, bytes, executable }) => {
            const text = asText(bytes);
            return {
                path,
                ...(executable && { executable }),
                ...(text === undefined ? { base64: toBase64(bytes) } : { text }),
            };
        }),
        folders: folders.filter(path => !filled.has(path)),
    };
    const json = encodeText(JSON.stringify(content));
    requireRoom(json.byteLength);
    const packed = await readAll(new Blob([json]).stream().pipeThrough(new CompressionStream("gzip")));
    return toBase64(packed).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Rejects with "link.damaged", "link.too-large", and as `select` does. */
export async function unpackFiles(packed: string): Promise<LinkFiles> {
    let entries: Incoming[];
    try {
        const { files, folders } = v.parse(contentSchema, JSON.parse(decodeText(await gunzip(packed))));
        entries = [
            ...folders.map((path): Incoming => ({ kind: "folder", path })),
            ...files.map(({ path, executable, ...content }): Incoming => {
                const bytes = "text" in content ? encodeText(content.text) : fromBase64(content.base64);
                return { kind: "file", path, executable, size: bytes.byteLength, read: async () => bytes };
            }),
        ];
    } catch (thrown) {
        throw thrown instanceof DrydockError ? thrown : damagedLink(thrown);
    }
    return readSelection(await select(entries, msg("This link")));
}

async function gunzip(packed: string): Promise<Bytes> {
    const bytes = fromBase64(packed.replaceAll("-", "+").replaceAll("_", "/"));
    try {
        return await readAll(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip")), UNPACKED_LIMIT);
    } catch (thrown) {
        if (!(thrown instanceof RangeError)) throw thrown;
        throw tooLargeForLink(
            msg("This link unpacks to more than {limit}, which is the limit.", { limit: kilobytes(UNPACKED_LIMIT) }),
        );
    }
}

function requireRoom(bytes: number): void {
    if (bytes > UNPACKED_LIMIT)
        throw tooLargeForLink(
            msg("The workspace is too large for a link: its files take {size}, and the limit is {limit}.", {
                size: kilobytes(bytes),
                limit: kilobytes(UNPACKED_LIMIT),
            }),
        );
}

const kilobytes = (bytes: number): Message => msg("{kilobytes, number} kB", { kilobytes: Math.ceil(bytes / 1_000) });
