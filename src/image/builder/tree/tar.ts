/** Tar archives in memory. The library's own streams would copy every byte, and drop extended attributes. */
import { readFile, writeFile } from "node:fs/promises";
import { posix } from "node:path";
import { Header } from "tar/header";
import { TAR_BLOCK, TarHeaders, tarPadding, type TarHeader } from "../../../shared/bytes/tar-headers";
import { copyNode, fileNode, folderNode, type Attributes, type TreeNode } from "./node";
import { Tree } from "./tree";

export interface TarEntry {
    /** Starts with a slash, and ends with none; "/" is the root. */
    path: string;
    /** A folder has no children here. A hard link has the very node of the earlier entry. */
    node: TreeNode;
}

export interface ReadEntry extends TarEntry {
    /** As the archive spells it. */
    name: string;
    /** Where its content is in the archive, in bytes. */
    offset: number;
    size: number;
}

const XATTR = "SCHILY.xattr.";
/** Bytes for a name in a header. */
const NAME_BYTES = 100;
const TYPES = {
    file: "File",
    folder: "Directory",
    link: "SymbolicLink",
    character: "CharacterDevice",
    block: "BlockDevice",
    fifo: "FIFO",
} as const;

const absolute = (name: string): string => posix.resolve("/", name);

/** The files' bytes are views of `archive`. Throws if it is damaged or ends early. */
export function readTar(archive: Buffer): ReadEntry[] {
    const entries: ReadEntry[] = [];
    const byPath = new Map<string, TreeNode>();
    const headers = new TarHeaders();
    for (let at = 0; at < archive.length;) {
        const offset = at + TAR_BLOCK;
        const header = headers.next(archive.subarray(at, offset));
        if (!header) break;
        const { size } = header;
        if (offset + size > archive.length) throw new Error(`the tar is damaged at byte ${at}`);
        const data = archive.subarray(offset, offset + size);
        at = offset + size + tarPadding(size);
        if (header.kind === "extension") header.read(data);
        else {
            const { name } = header;
            const node = nodeOf(header, data) ?? byPath.get(absolute(header.target));
            if (!node) throw new Error(`the tar's entry ${name} is a link to nothing`);
            byPath.set(absolute(name), node);
            entries.push({ path: absolute(name), node, name, offset, size });
        }
    }
    return entries;
}

/** undefined for a hard link. */
function nodeOf(header: TarHeader, data: Buffer): TreeNode | undefined {
    const { kind, mode, uid, gid, mtime, target, major, minor } = header;
    const xattrs = Object.entries(header.xattrs).map(([key, value]) => [key, Buffer.from(value)] as const);
    const attributes: Attributes = {
        ...{ mode, uid, gid, mtime },
        ...(xattrs.length > 0 && { xattrs: Object.fromEntries(xattrs) }),
    };
    if (kind === "hard link") return undefined;
    if (kind === "file") return fileNode(data, attributes);
    if (kind === "folder") return folderNode(attributes);
    return kind === "link" ? { ...attributes, kind, target } : { ...attributes, kind, major, minor };
}

function paxRecord(key: string, value: Buffer): Buffer {
    const rest = Buffer.byteLength(key) + value.length + 3;
    // the length counts its own digits
    const length = rest + String(rest + String(rest).length).length;
    return Buffer.concat([Buffer.from(`${length} ${key}=`), value, Buffer.from("\n")]);
}

export interface TarOptions {
    /** Seconds since 1970, for all entries. Without it, each has its own, or 0. */
    mtime?: number;
    /** What each name starts with. Debian's packages have "./"; layers have nothing, and no entry for the root. */
    prefix?: string;
}

/** The archive in pieces, which share the files' bytes. */
export function tarPieces(entries: Iterable<TarEntry>, { mtime, prefix = "" }: TarOptions = {}): Buffer[] {
    const pieces: Buffer[] = [];
    const add = (fields: ConstructorParameters<typeof Header>[0] & object, data: Buffer = Buffer.alloc(0)): void => {
        const block = Buffer.alloc(TAR_BLOCK);
        new Header({ mode: 0o644, uid: 0, gid: 0, mtime: new Date(0), ...fields, size: data.length }).encode(block);
        pieces.push(block, ...(data.length > 0 ? [data, Buffer.alloc(tarPadding(data.length))] : []));
    };
    /** The header's own field is too short for it, or must be ASCII. GNU's form, because dpkg reads no other. */
    const fit = (text: string, type: "NextFileHasLongPath" | "NextFileHasLongLinkpath"): string => {
        if (text.length < NAME_BYTES && /^[ -~]*$/.test(text)) return text;
        add({ path: "././@LongLink", type }, Buffer.from(`${text}\0`));
        return text.replace(/[^ -~]/g, "_").slice(0, NAME_BYTES - 2) + "_";
    };
    const firstNames = new Map<TreeNode, string>();
    for (const { path, node } of entries) {
        const name = prefix + path.slice(1) + (node.kind === "folder" && path !== "/" ? "/" : "");
        if (name === "") continue;
        const first = firstNames.get(node);
        if (first === undefined) firstNames.set(node, name);
        const records = Object.entries(node.xattrs ?? {}).map(([key, value]) => paxRecord(XATTR + key, value));
        if (records.length > 0) add({ path: "PaxHeader", type: "ExtendedHeader" }, Buffer.concat(records));
        const fields = {
            linkpath: fit(first ?? (node.kind === "link" ? node.target : ""), "NextFileHasLongLinkpath"),
            path: fit(name, "NextFileHasLongPath"),
            type: first === undefined ? TYPES[node.kind] : ("Link" as const),
            mode: node.mode,
            uid: node.uid,
            gid: node.gid,
            mtime: new Date((mtime ?? node.mtime ?? 0) * 1000),
            ...("major" in node && { devmaj: node.major, devmin: node.minor }),
        };
        add(fields, node.kind === "file" && first === undefined ? node.data : undefined);
    }
    return [...pieces, Buffer.alloc(2 * TAR_BLOCK)];
}

export const writeTar = (entries: Iterable<TarEntry>, options?: TarOptions): Buffer =>
    Buffer.concat(tarPieces(entries, options));

/** All but the root. */
export const entriesOf = (tree: Tree): TarEntry[] => [...tree.walk()].map(([path, node]) => ({ path, node }));

/**
 * Like `tar -x --keep-directory-symlink --no-overwrite-dir`: a folder that exists, or a link to one, stays as it is.
 * The entries can be unpacked again elsewhere.
 */
export function unpack(entries: Iterable<TarEntry>, tree = new Tree()): Tree {
    const copies = new Map<TreeNode, TreeNode>();
    for (const { path, node } of entries)
        if (node.kind !== "folder") tree.put(path, copyNode(node, copies));
        else if (tree.get(path, true)?.kind !== "folder") tree.put(path, folderNode(node));
    return tree;
}

export const loadTree = async (file: string): Promise<Tree> => unpack(readTar(await readFile(file)));

/** Bytes for one write: a root has 30,000 pieces, and each write costs a turn of the event loop. */
const BATCH_BYTES = 8 << 20;

export async function saveTree(tree: Tree, file: string, options?: TarOptions): Promise<void> {
    function* batches(): Generator<Buffer> {
        let [batch, bytes]: [Buffer[], number] = [[], 0];
        for (const piece of tarPieces([{ path: "/", node: tree.root }, ...entriesOf(tree)], options)) {
            batch.push(piece);
            if ((bytes += piece.length) < BATCH_BYTES) continue;
            yield Buffer.concat(batch);
            [batch, bytes] = [[], 0];
        }
        yield Buffer.concat(batch);
    }
    await writeFile(file, batches());
}
