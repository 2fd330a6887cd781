/** Turns a layer's tar into a file system, as overlay2 would unpack it. Whatever is unusual throws, and is left to the engine. */
import { createSHA256 } from "hash-wasm";
import { OPAQUE, OPAQUE_XATTR, WHITEOUT, type NewLayer } from "../../machine/docker/layer-store";
import { TarSplit } from "../../machine/docker/tar-split";
import { ByteReader } from "../../shared/bytes/byte-reader";
import { encodeText, type Bytes } from "../../shared/bytes/bytes";
import { TAR_BLOCK, TarHeaders, tarPadding, type TarHeader } from "../../shared/bytes/tar-headers";
import { finishErofs, type BlockWriter, type Inode } from "./erofs";

/** The headers and the tree are held in memory. A gigabyte of real programs has about 20 MB of headers. */
const MOST_HEADER_BYTES = 150 << 20;

export interface UnpackedLayer extends Omit<NewLayer, "cacheId"> {
    firstBlock: Bytes;
}

const newFolder = (): Inode => ({
    ...{ kind: "folder", mode: 0o755, uid: 0, gid: 0, mtime: Math.floor(Date.now() / 1000) },
    xattrs: {},
    children: new Map(),
});

export async function unpackLayer(tar: ReadableStream<Bytes>, writer: BlockWriter): Promise<UnpackedLayer> {
    const [reader, headers, root] = [new ByteReader(tar), new TarHeaders(), newFolder()];
    const [hash, split] = await Promise.all([createSHA256(), TarSplit.create()]);
    let headerBytes = 0;
    const addSegment = (bytes: Bytes): Bytes => {
        if ((headerBytes += bytes.length) > MOST_HEADER_BYTES) throw new Error("the layer has too many files");
        hash.update(bytes);
        if (bytes.length > 0) split.addSegment(bytes);
        return bytes;
    };
    const readSegment = async (size: number): Promise<Bytes> => {
        if (size > MOST_HEADER_BYTES) throw new Error("the layer has too long a header");
        return addSegment(await reader.read(size));
    };
    async function* readContent(size: number): AsyncGenerator<Bytes> {
        for await (const piece of reader.pieces(size)) {
            hash.update(piece);
            split.addContent(piece);
            yield piece;
        }
    }

    try {
        for (let header; (header = headers.next(await readSegment(TAR_BLOCK)));) {
            if (header.kind === "extension") header.read(await readSegment(header.size));
            else {
                const pieces = header.kind === "link" ? [encodeText(header.target)] : readContent(header.size);
                const hasContent = header.kind === "file" || header.kind === "link";
                addEntry(root, header, hasContent ? await writer.add(pieces) : undefined);
                split.endEntry(header.name, header.size);
            }
            await readSegment(tarPadding(header.size));
        }
        for await (const piece of reader.pieces()) addSegment(piece);
    } finally {
        reader.cancel();
    }
    return {
        diffId: `sha256:${hash.digest()}`,
        bytes: sizeOf(root),
        tarSplit: split.finish(),
        firstBlock: await finishErofs(root, writer),
    };
}

/** The folder of a path, which is created if need be, and the name in it. undefined for the root. */
function placeOf(root: Inode, path: string): { folder: Inode; name: string | undefined } {
    const names = path.split("/").filter(name => name !== "" && name !== ".");
    if (names.includes("..")) throw new Error(`${path} leads upwards`);
    const name = names.pop();
    let folder = root;
    for (const one of names) {
        if (!folder.children!.has(one)) folder.children!.set(one, newFolder());
        folder = folder.children!.get(one)!;
        if (!folder.children || one.startsWith(WHITEOUT)) throw new Error(`${path} is not in a folder`);
    }
    return { folder, name };
}

function addEntry(root: Inode, header: TarHeader, content: Inode["content"]): void {
    const { kind, uid, gid, mtime, xattrs, major, minor } = header;
    if ((header.name + header.target).includes("\uFFFD")) throw new Error("a file's name is not UTF-8");
    const { folder, name } = placeOf(root, header.name);
    if (name === undefined) return;
    const children = folder.children!;
    const attributes = { mode: kind === "link" ? 0o777 : header.mode, uid, gid, mtime, xattrs };
    const before = children.get(name);
    if (name === OPAQUE) folder.xattrs = { ...folder.xattrs, [OPAQUE_XATTR]: encodeText("y") };
    else if (name.startsWith(WHITEOUT)) {
        const removed = name.slice(WHITEOUT.length);
        if (children.has(removed) || /^\.{0,2}$/.test(removed)) throw new Error(`${header.name} removes its own file`);
        children.set(removed, { ...attributes, kind: "character", mode: 0 });
    } else if (kind === "hard link") {
        const place = placeOf(root, header.target);
        const target = place.folder.children!.get(place.name ?? "");
        if (target?.kind !== "file") throw new Error(`${header.name} is a link to no file`);
        children.set(name, Object.assign(target, attributes));
    } else if (kind !== "folder") children.set(name, { ...attributes, kind, content, major, minor });
    else if (before?.children) Object.assign(before, attributes, { xattrs: { ...before.xattrs, ...xattrs } });
    else children.set(name, { ...attributes, kind, children: new Map() });
}

function sizeOf(root: Inode): number {
    const inodes = new Set([root]);
    for (const { children } of inodes) for (const child of children?.values() ?? []) inodes.add(child);
    return [...inodes].reduce((sum, { content }) => sum + (content?.size ?? 0), 0);
}
