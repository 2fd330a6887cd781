/** The modules of a kernel package, and the indexes that depmod would write for them. */
import { posix } from "node:path";
import { decompress } from "../../formats/compression";
import type { Tree } from "../../tree/tree";

export interface KernelModule {
    name: string;
    /** Below the folder of the kernel's version. */
    path: string;
    data: Buffer;
    /** All that it needs, in the order of loading. */
    needs: KernelModule[];
}

/** The kernel takes a hyphen and an underscore for the same. */
const moduleName = (path: string): string => posix.basename(path, ".ko.xz").replaceAll("-", "_");

/** The values of `key` in the section .modinfo, which holds "key=value" strings. */
function infoOf(data: Buffer, key: string): string[] {
    const values: string[] = [];
    const start = `\0${key}=`;
    for (let at = data.indexOf(start); at >= 0; at = data.indexOf(start, at + 1))
        values.push(data.toString("latin1", at + start.length, data.indexOf(0, at + 1)));
    return values;
}

const SIGNED = "~Module signature appended~\n";

/** Checking it is most of the work of loading a module, and the package's hash has vouched for the module already. */
function withoutSignature(data: Buffer): Buffer {
    const mark = data.length - SIGNED.length;
    if (mark < 0 || data.toString("latin1", mark) !== SIGNED) return data;
    // before the mark is a record of 12 bytes, which ends with the signature's length
    return data.subarray(0, mark - 12 - data.readUInt32BE(mark - 4));
}

export class KernelModules {
    readonly #files = new Map<string, { path: string; compressed: Buffer }>();
    readonly #opened = new Map<string, Promise<KernelModule>>();

    /** `folder`: /usr/lib/modules/VERSION in the package's files. */
    constructor(files: Tree, folder: string) {
        for (const [path, node] of files.walk(folder))
            if (node.kind === "file" && path.endsWith(".ko.xz"))
                this.#files.set(moduleName(path), { path: posix.relative(folder, path), compressed: node.data });
    }

    /** Decompressed, each after those that it needs. Rejects for a name that the package lacks. */
    async named(names: readonly string[]): Promise<KernelModule[]> {
        const modules = names.map(moduleName).map(name => {
            if (!this.#opened.has(name)) this.#opened.set(name, this.#open(name));
            return this.#opened.get(name)!;
        });
        return [...new Set((await Promise.all(modules)).flatMap(module => [...module.needs, module]))];
    }

    /** The names of those in these folders below kernel/. */
    namesIn(folders: readonly string[]): string[] {
        return [...this.#files]
            .filter(([, { path }]) => folders.some(folder => path.startsWith(`kernel/${folder}/`)))
            .map(([name]) => name);
    }

    async #open(name: string): Promise<KernelModule> {
        const file = this.#files.get(name);
        if (!file) throw new Error(`Debian's kernel has no module ${name}`);
        const data = withoutSignature(await decompress(file.compressed));
        const needed = infoOf(data, "depends").flatMap(list => list.split(",").filter(one => one !== ""));
        return { name, path: file.path.replace(/\.xz$/, ""), data, needs: await this.named(needed) };
    }
}

/** Writes the modules to `folder`, with modules.dep and modules.alias as BusyBox's modprobe reads them. */
export function installModules(modules: readonly KernelModule[], tree: Tree, folder: string): void {
    for (const { path, data } of modules) tree.write(`${folder}/${path}`, data);
    // modprobe loads them from right to left
    const dependencies = modules.map(({ path, needs }) => [`${path}:`, ...needs.toReversed().map(one => one.path)]);
    const aliases = modules.flatMap(({ name, data }) => infoOf(data, "alias").map(alias => `alias ${alias} ${name}\n`));
    tree.write(`${folder}/modules.dep`, dependencies.map(line => `${line.join(" ")}\n`).join(""));
    tree.write(`${folder}/modules.alias`, aliases.join(""));
}
