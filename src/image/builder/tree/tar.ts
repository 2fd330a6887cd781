/** Tar archives in memory. The library's own streams would copy every byte, and drop extended attributes. */
import { readFile, writeFile } from "node:fs/promises";
import { posix } from "node:path";
import { Header } from "tar/header";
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

const BLOCK = 512;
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

const padding = (size: number): number => -size & (BLOCK - 1);
const absolute = (name: string): string => posix.resolve("/", name);

/** The files' bytes are views of `archive`. Throws if it is damaged or ends early. */
export function readTar(archive: Buffer): ReadEntry[] {
    const entries: ReadEntry[] = [];
    const byPath = new Map<string, TreeNode>();
    let extended = new Map<string, Buffer>();
    for (let at = 0; at < archive.length;) {
        // with its long name: the library takes a file for a folder if the shortened name ends with a slash
        const header = new Header(archive, at, { path: extended.get("path")?.toString() });
        if (header.nullBlock) break;
        // the library reads these from POSIX headers only, not from GNU's
        header.devmaj = parseInt(archive.toString("latin1", at + 329, at + 337), 8) || 0;
        header.devmin = parseInt(archive.toString("latin1", at + 337, at + 345), 8) || 0;
        const [offset, size] = [at + BLOCK, header.size ?? 0];
        if (!header.cksumValid || offset + size > archive.length) throw new Error(`the tar is damaged at byte ${at}`);
        const data = archive.subarray(offset, offset + size);
        at = offset + size + padding(size);
        const { type } = header;
        if (type === "ExtendedHeader") extended = new Map([...extended, ...paxRecords(data)]);
        else if (type === "NextFileHasLongPath") extended.set("path", data.subarray(0, -1));
        else if (type === "NextFileHasLongLinkpath") extended.set("linkpath", data.subarray(0, -1));
        else if (type !== "GlobalExtendedHeader") {
            const name = extended.get("path")?.toString() ?? header.path!;
            const target = extended.get("linkpath")?.toString() ?? header.linkpath ?? "";
            const node = type === "Link" ? byPath.get(absolute(target)) : nodeOf(header, extended, data, target);
            if (!node) throw new Error(`the tar's entry ${name} is a link to nothing, or of the unknown type ${type}`);
            byPath.set(absolute(name), node);
            entries.push({ path: absolute(name), node, name, offset, size });
            extended = new Map();
        }
    }
    return entries;
}

function nodeOf(header: Header, extended: Map<string, Buffer>, data: Buffer, target: string): TreeNode | undefined {
    const xattrs = [...extended].flatMap(([key, value]) =>
        key.startsWith(XATTR) ? [[key.slice(XATTR.length), value] as const] : [],
    );
    const attributes: Attributes = {
        mode: (header.mode ?? 0) & 0o7777,
        uid: header.uid ?? 0,
        gid: header.gid ?? 0,
        mtime: Math.floor((header.mtime?.getTime() ?? 0) / 1000),
        ...(xattrs.length > 0 && { xattrs: Object.fromEntries(xattrs) }),
    };
    const kind = (Object.keys(TYPES) as TreeNode["kind"][]).find(one => TYPES[one] === header.type);
    if (kind === "file") return fileNode(data, attributes);
    if (kind === "folder") return folderNode(attributes);
    if (kind === "link") return { ...attributes, kind, target };
    return kind && { ...attributes, kind, major: header.devmaj ?? 0, minor: header.devmin ?? 0 };
}

/** Each is "LENGTH KEY=VALUE\n", and a value may be binary. */
function* paxRecords(data: Buffer): Generator<[string, Buffer]> {
    for (let at = 0; at < data.length;) {
        const [space, equals] = [data.indexOf(" ", at), data.indexOf("=", at)];
        const end = at + Number(data.toString("latin1", at, space));
        if (!(at < space && space < equals && equals < end)) throw new Error("the tar has a damaged extended header");
        yield [data.toString("utf8", space + 1, equals), data.subarray(equals + 1, end - 1)];
        at = end;
    }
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
        const block = Buffer.alloc(BLOCK);
        new Header({ mode: 0o644, uid: 0, gid: 0, mtime: new Date(0), ...fields, size: data.length }).encode(block);
        pieces.push(block, ...(data.length > 0 ? [data, Buffer.alloc(padding(data.length))] : []));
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
    return [...pieces, Buffer.alloc(2 * BLOCK)];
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
