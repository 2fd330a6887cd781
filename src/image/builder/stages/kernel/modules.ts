/** The modules of a kernel package, and the indexes that depmod would write for them. */
import { posix } from "node:path";
import type { Tree } from "../../tree/tree";

export interface KernelModule {
    name: string;
    /** Below the folder of the kernel's version. */
    path: string;
    data: Buffer;
}

/** The kernel takes a hyphen and an underscore for the same. */
const moduleName = (path: string): string => posix.basename(path, ".ko").replaceAll("-", "_");

/** The values of `key` in the section .modinfo, which holds "key=value" strings. */
function infoOf({ data }: KernelModule, key: string): string[] {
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
    readonly #byName = new Map<string, KernelModule>();

    /** `folder`: /lib/modules/VERSION in the package's files. */
    constructor(files: Tree, folder: string) {
        for (const [path, node] of files.walk(folder))
            if (node.kind === "file" && path.endsWith(".ko")) {
                const name = moduleName(path);
                this.#byName.set(name, { name, path: posix.relative(folder, path), data: withoutSignature(node.data) });
            }
    }

    /** Each after those that it needs. Throws for a name that the package lacks. */
    named(names: readonly string[]): KernelModule[] {
        const found = names.flatMap(name => {
            const module = this.#byName.get(moduleName(name));
            if (!module) throw new Error(`Debian's kernel has no module ${name}`);
            return [...this.#needs(module), module];
        });
        return [...new Set(found)];
    }

    /** The names of those in these folders below kernel/. */
    namesIn(folders: readonly string[]): string[] {
        return [...this.#byName.values()]
            .filter(({ path }) => folders.some(folder => path.startsWith(`kernel/${folder}/`)))
            .map(({ name }) => name);
    }

    /** Writes the modules to `folder`, with modules.dep and modules.alias as BusyBox's modprobe reads them. */
    install(modules: readonly KernelModule[], tree: Tree, folder: string): void {
        for (const { path, data } of modules) tree.write(`${folder}/${path}`, data);
        const dependencies = modules.map(module => {
            // modprobe loads them from right to left
            const needs = this.#needs(module).reverse();
            return `${module.path}:${needs.map(({ path }) => ` ${path}`).join("")}\n`;
        });
        const aliases = modules.flatMap(one => infoOf(one, "alias").map(alias => `alias ${alias} ${one.name}\n`));
        tree.write(`${folder}/modules.dep`, dependencies.join(""));
        tree.write(`${folder}/modules.alias`, aliases.join(""));
    }

    #needs(module: KernelModule): KernelModule[] {
        return this.named(infoOf(module, "depends").flatMap(list => list.split(",").filter(name => name !== "")));
    }
}
