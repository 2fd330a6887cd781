/**
 * A guest's file system in memory. Owners, links and letter case never touch the host, so building one needs neither
 * root nor Linux. Paths start at the tree's root, with or without a slash, and links never lead out of it.
 */
import { posix } from "node:path";
import {
    childrenOf,
    copyNode,
    fileNode,
    folderNode,
    linkNode,
    type Attributes,
    type FolderNode,
    type TreeNode,
} from "./node";

/** As in Linux. */
const MOST_LINKS = 40;

const partsOf = (path: string): string[] => path.split("/").filter(part => part !== "" && part !== ".");

export class Tree {
    constructor(readonly root: FolderNode = folderNode()) {}

    /** The path without links; the last part is followed only if `follow`. It need not exist. */
    resolve(path: string, follow = true): string {
        return this.#find(path, follow).path;
    }

    /** A link itself, unless `follow`. */
    get(path: string, follow = false): TreeNode | undefined {
        return this.#find(path, follow).node;
    }

    /** True for a dangling link too. */
    has(path: string): boolean {
        return this.get(path) !== undefined;
    }

    read(path: string): Buffer {
        const node = this.#existing(path, true);
        if (node.kind !== "file") throw new Error(`${path} is not a file`);
        return node.data;
    }

    text(path: string): string {
        return this.read(path).toString();
    }

    /** Sorted names; none if there is no such folder. */
    list(path: string): string[] {
        const node = this.get(path, true);
        return node?.kind === "folder" ? childrenOf(node).map(([name]) => name) : [];
    }

    /** Replaces whatever is at `path`, a link too. Missing folders are created. */
    put(path: string, node: TreeNode): void {
        this.mkdir(posix.dirname(path)).children.set(posix.basename(path), node);
    }

    /** A new file, root's and 644 unless `attributes` say otherwise. */
    write(path: string, data: Buffer | string, attributes?: Partial<Attributes>): void {
        this.put(path, fileNode(data, attributes));
    }

    /** Changes a file's text and keeps its attributes. */
    edit(path: string, change: (text: string) => string): void {
        const node = this.#existing(path, true);
        if (node.kind !== "file") throw new Error(`${path} is not a file`);
        node.data = Buffer.from(change(node.data.toString()));
        delete node.mtime;
    }

    /** Creates the file if it is missing. */
    append(path: string, text: string): void {
        if (this.has(path)) this.edit(path, before => before + text);
        else this.write(path, text);
    }

    /** Like `mkdir -p`. `attributes` apply to the last folder, also if it exists. */
    mkdir(path: string, attributes?: Partial<Attributes>): FolderNode {
        const { node = folderNode(), path: real, exists } = this.#find(path, true);
        if (node.kind !== "folder") throw new Error(`${path} is not a folder`);
        if (!exists) this.put(real, node);
        return Object.assign(node, attributes);
    }

    /** Like `ln -sfn target path`. */
    symlink(path: string, target: string): void {
        this.put(path, linkNode(target));
    }

    hardLink(path: string, existing: string): void {
        this.put(path, this.#existing(existing, false));
    }

    /** Like `rm -rf`, with the patterns of `glob`. */
    remove(...patterns: readonly string[]): void {
        for (const path of patterns.flatMap(pattern => this.glob(pattern))) this.unlink(path);
    }

    /** Removes exactly this path, if it exists. */
    unlink(path: string): void {
        const folder = this.get(posix.dirname(path), true);
        if (folder?.kind === "folder") folder.children.delete(posix.basename(path));
    }

    move(from: string, to: string): void {
        const node = this.#existing(from, false);
        this.unlink(from);
        this.put(to, node);
    }

    /** Like `cp -aT`, but it replaces `to`. `source`: another tree to copy from. */
    copy(from: string, to: string, source: Tree = this): void {
        this.put(to, copyNode(source.#existing(from, false)));
    }

    chmod(path: string, mode: number): void {
        this.#existing(path, true).mode = mode;
    }

    chown(path: string, uid: number, gid: number, { recursive = false } = {}): void {
        const nodes = [this.#existing(path, true), ...(recursive ? [...this.walk(path)].map(([, node]) => node) : [])];
        for (const node of nodes) Object.assign(node, { uid, gid });
    }

    /** The existing paths that fit. `*` stands for any part of one name, also a leading dot, and `**` for any folders. */
    glob(pattern: string): string[] {
        let paths = ["/"];
        for (const part of partsOf(pattern)) {
            const fits = new RegExp(`^${part.replace(/[^\w*]/g, "\\$&").replace(/\*+/g, ".*")}$`, "s");
            paths = paths.flatMap(path => {
                if (part === "**")
                    return [path, ...[...this.walk(path)].flatMap(([at, { kind }]) => (kind === "folder" ? at : []))];
                const names = part.includes("*") ? this.list(path).filter(name => fits.test(name)) : [part];
                return names.map(name => posix.join(path, name));
            });
        }
        return paths.filter(path => this.has(path));
    }

    /** All below the folder `path`, sorted, each folder before its content. Follows no link below `path`. */
    *walk(path = "/"): Generator<[string, TreeNode]> {
        const node = this.get(path, true);
        if (node?.kind === "folder") yield* walkFolder(node, posix.join("/", path).replace(/\/$/, ""));
    }

    /** Shares the files' bytes, so it is cheap. */
    clone(): Tree {
        return new Tree(copyNode(this.root));
    }

    #existing(path: string, follow: boolean): TreeNode {
        const node = this.get(path, follow);
        if (!node) throw new Error(`the tree has no ${path}`);
        return node;
    }

    #find(path: string, follow: boolean): { path: string; node: TreeNode | undefined; exists: boolean } {
        const left = partsOf(path);
        const trail: { name: string; node: TreeNode | undefined }[] = [];
        const current = (): TreeNode | undefined => (trail.length > 0 ? trail.at(-1)!.node : this.root);
        for (let links = 0, name = left.shift(); name !== undefined; name = left.shift()) {
            const folder = current();
            const node = folder?.kind === "folder" ? folder.children.get(name) : undefined;
            if (name === "..") trail.pop();
            else if (node?.kind === "link" && (follow || left.length > 0)) {
                if (++links > MOST_LINKS) throw new Error(`${path} leads through too many links`);
                if (node.target.startsWith("/")) trail.length = 0;
                left.unshift(...partsOf(node.target));
            } else trail.push({ name, node });
        }
        const node = current();
        return { path: `/${trail.map(({ name }) => name).join("/")}`, node, exists: node !== undefined };
    }
}

function* walkFolder(folder: FolderNode, path: string): Generator<[string, TreeNode]> {
    for (const [name, node] of childrenOf(folder)) {
        yield [`${path}/${name}`, node];
        if (node.kind === "folder") yield* walkFolder(node, `${path}/${name}`);
    }
}
