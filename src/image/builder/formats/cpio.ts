/** The archive that Linux takes as its initial file system ("newc"). */
import type { Tree } from "../tree/tree";

const TYPES = { folder: 0o040000, file: 0o100000 };
const EMPTY = Buffer.alloc(0);

/** The tree must have only files and folders. They become root's. */
export function writeCpio(tree: Tree): Buffer {
    const parts: Buffer[] = [];
    function add(name: string, mode: number, data: Buffer): void {
        // inode, mode, owner, group, links, time, size, two devices, the name's size, checksum
        const fields = [parts.length, mode, 0, 0, 1, 0, data.length, 0, 0, 0, 0, Buffer.byteLength(name) + 1, 0];
        const header = Buffer.from(`070701${fields.map(one => one.toString(16).padStart(8, "0")).join("")}${name}\0`);
        for (const part of [header, data]) parts.push(part, Buffer.alloc(-part.length & 3));
    }
    for (const [path, node] of tree.walk()) {
        if (node.kind !== "file" && node.kind !== "folder") throw new Error(`${path} is neither file nor folder`);
        add(path.slice(1), TYPES[node.kind] | node.mode, node.kind === "file" ? node.data : EMPTY);
    }
    add("TRAILER!!!", 0, EMPTY);
    return Buffer.concat(parts);
}
