/** /etc/ld.so.cache in the format of glibc 2.32 and later, for x86-64. */
import type { Tree } from "../tree/tree";
import { readLines } from "./lines";

const MAGIC = "glibc-ld.so.cache1.1";
const BYTES = { header: 48, entry: 24 };
const LITTLE_ENDIAN = 2;
/** An entry's flags: an ELF library for glibc on x86-64. */
const ELF_LIBC6_X86_64 = 0x303;
/** ldconfig searches these after the configured ones. */
const SYSTEM_FOLDERS = ["/lib", "/usr/lib"];

/** Like `ldconfig`: links each library's soname to its file, and writes the cache. */
export function ldconfig(tree: Tree): void {
    const folders = [...configuredFolders(tree, "/etc/ld.so.conf"), ...SYSTEM_FOLDERS];
    const real = folders.map(folder => tree.resolve(folder));
    const libraries = folders
        .filter((_, at) => real.indexOf(real[at]!) === at)
        .flatMap(folder => linkLibraries(tree, folder).map(name => ({ name, path: `${folder}/${name}` })))
        // the loader does a binary search, and expects the greatest name first
        .sort((one, other) => compareLibraries(other.name, one.name));

    const table = Buffer.alloc(BYTES.header + libraries.length * BYTES.entry);
    const strings = Buffer.from(libraries.map(({ path }) => `${path}\0`).join(""));
    table.write(MAGIC);
    table.writeUInt32LE(libraries.length, 20);
    table.writeUInt32LE(strings.length, 24);
    table.writeUInt8(LITTLE_ENDIAN, 28);
    let offset = table.length;
    libraries.forEach(({ name, path }, index) => {
        const [at, end] = [BYTES.header + index * BYTES.entry, offset + Buffer.byteLength(path)];
        table.writeUInt32LE(ELF_LIBC6_X86_64, at);
        // the name is the end of the path
        table.writeUInt32LE(end - Buffer.byteLength(name), at + 4);
        table.writeUInt32LE(offset, at + 8);
        offset = end + 1;
    });
    tree.write("/etc/ld.so.cache", Buffer.concat([table, strings]));
}

function configuredFolders(tree: Tree, file: string): string[] {
    return readLines(tree, file).flatMap(line => {
        const text = line.replace(/#.*/, "").trim();
        const included = /^include\s+(.+)/.exec(text)?.[1];
        if (included) return tree.glob(included).flatMap(path => configuredFolders(tree, path));
        return text === "" ? [] : [text.replace(/\/+$/, "")];
    });
}

/** Returns the names that the cache has for this folder. */
function linkLibraries(tree: Tree, folder: string): string[] {
    const names = new Set<string>();
    const files = tree.list(folder).filter(name => /^(lib|ld-).*\.so/.test(name));
    // the newest first, so that it gets a link that is missing
    for (const file of files.sort(compareLibraries).reverse()) {
        const node = tree.get(`${folder}/${file}`, true);
        const soname = node?.kind === "file" ? sonameOf(node.data, file) : undefined;
        if (soname === undefined) continue;
        const isForLinker = file.endsWith(".so") && soname.startsWith(file);
        const name = isForLinker && tree.get(`${folder}/${file}`)!.kind === "link" ? file : soname;
        if (!tree.has(`${folder}/${name}`)) tree.symlink(`${folder}/${name}`, file);
        names.add(name);
    }
    return [...names];
}

/** The loader's order: runs of digits compare as numbers, and come after all other characters. */
export function compareLibraries(one: string, other: string): number {
    const ranks = (name: string): number[] =>
        name.match(/\d+|\D/g)!.map(part => (/\d/.test(part) ? 0x10000 + Number(part) : part.charCodeAt(0)));
    const [left, right] = [ranks(one), ranks(other)];
    const at = left.findIndex((rank, index) => rank !== right[index]);
    return at < 0 ? left.length - right.length : left[at]! - (right[at] ?? 0);
}

const ELF64 = "\x7fELF\x02";
const ET_DYN = 3;
const SEGMENT = { load: 1, dynamic: 2 };
const TAG = { strings: 5, soname: 14 };

/** `fallback` for a shared library without a soname; undefined for any other file. */
function sonameOf(elf: Buffer, fallback: string): string | undefined {
    if (elf.toString("latin1", 0, ELF64.length) !== ELF64 || elf.readUInt16LE(16) !== ET_DYN) return undefined;
    const word = (at: number): number => Number(elf.readBigUInt64LE(at));
    const segments = Array.from({ length: elf.readUInt16LE(56) }, (_, index) => {
        const at = word(32) + index * elf.readUInt16LE(54);
        return { type: elf.readUInt32LE(at), offset: word(at + 8), address: word(at + 16), size: word(at + 32) };
    });
    const dynamic = segments.find(({ type }) => type === SEGMENT.dynamic);
    if (!dynamic) return undefined;
    const tags = new Map<number, number>();
    for (let at = dynamic.offset; at < dynamic.offset + dynamic.size; at += 16) tags.set(word(at), word(at + 8));
    const [strings = 0, soname] = [tags.get(TAG.strings), tags.get(TAG.soname)];
    const holder = segments.find(
        ({ type, address, size }) => type === SEGMENT.load && address <= strings && strings < address + size,
    );
    if (soname === undefined || !holder) return fallback;
    const start = strings - holder.address + holder.offset + soname;
    return elf.toString("utf8", start, elf.indexOf(0, start));
}
