/** Debian's binary packages: an `ar` archive of "debian-binary", "control.tar.*" and "data.tar.*". */
import { readFile } from "node:fs/promises";
import { DrydockError } from "../../../shared/errors";
import { fileNode, folderNode } from "../tree/node";
import { readTar, writeTar, type TarEntry } from "../tree/tar";
import { compressZstd, decompress } from "./compression";
import { fieldsOf } from "./deb-repository";

const MAGIC = Buffer.from("!<arch>\n");
const HEADER = 60;
/** The control files that dpkg or debconf runs. */
const PROGRAMS = ["preinst", "postinst", "prerm", "postrm", "config"];

export interface Member {
    name: string;
    content: Buffer;
}

const damaged = (name: string, cause?: unknown): DrydockError =>
    new DrydockError(
        "image.deb-damaged",
        `${name} is not a complete Debian package.`,
        "Build again, which downloads it again.",
        { cause },
    );

/** Throws "image.deb-damaged" if the bytes are not an archive or end too early. */
export function readArchive(bytes: Buffer, name: string): Member[] {
    if (!bytes.subarray(0, MAGIC.length).equals(MAGIC)) throw damaged(name);
    const members: Member[] = [];
    for (let at = MAGIC.length; at < bytes.length;) {
        const header = bytes.toString("latin1", at, at + HEADER);
        const size = Number(header.slice(48, 58));
        const start = at + HEADER;
        if (header.length < HEADER || !header.endsWith("`\n") || !Number.isInteger(size) || start + size > bytes.length)
            throw damaged(name);
        members.push({
            name: header.slice(0, 16).trimEnd().replace(/\/$/, ""),
            content: bytes.subarray(start, start + size),
        });
        at = start + size + (size % 2); // members begin at even offsets
    }
    return members;
}

export interface Deb {
    name: string;
    version: string;
    /** The fields of its control file. */
    control: Map<string, string>;
    /** All files of its control archive, by name: "control", "postinst", "md5sums". */
    controlFiles: Map<string, Buffer>;
    /** What it installs, in the order of the archive. */
    entries: TarEntry[];
}

/** Rejects with "image.deb-damaged", also if one of its two archives expands to more than `maxBytes`. */
export async function readDeb(path: string, maxBytes?: number): Promise<Deb> {
    const members = readArchive(await readFile(path), path);
    const [controlEntries, entries] = await Promise.all([
        tarIn(members, "control", path, maxBytes),
        tarIn(members, "data", path, maxBytes),
    ]);
    const controlFiles = new Map<string, Buffer>();
    for (const { path, node } of controlEntries) if (node.kind === "file") controlFiles.set(path.slice(1), node.data);
    const control = fieldsOf(controlFiles.get("control")?.toString() ?? "");
    const [name, version] = [control.get("Package"), control.get("Version")];
    if (!name || !version) throw damaged(path);
    return { name, version, control, controlFiles, entries };
}

async function tarIn(
    members: readonly Member[],
    part: "control" | "data",
    path: string,
    maxBytes?: number,
): Promise<TarEntry[]> {
    const member = members.find(({ name }) => name.startsWith(`${part}.tar`));
    if (!member) throw damaged(path);
    try {
        return readTar(await decompress(member.content, maxBytes));
    } catch (cause) {
        throw damaged(path, cause);
    }
}

export function writeArchive(members: readonly Member[]): Buffer {
    const parts: Buffer[] = [MAGIC];
    for (const { name, content } of members) {
        // no times, no owners: the same content must give the same file
        parts.push(
            Buffer.from(
                `${name.padEnd(16)}${"0".padEnd(12)}${"0".padEnd(6)}${"0".padEnd(6)}${"100644".padEnd(8)}${String(content.length).padEnd(10)}\`\n`,
                "latin1",
            ),
            content,
        );
        if (content.length % 2 === 1) parts.push(Buffer.from("\n"));
    }
    return Buffer.concat(parts);
}

/** `level`: of zstd; without it, nothing is compressed. `mtime`: for all entries, in seconds since 1970. */
export async function writeDeb(
    { controlFiles, entries }: Pick<Deb, "controlFiles" | "entries">,
    { level, mtime }: { level?: number; mtime?: number } = {},
): Promise<Buffer> {
    const control: TarEntry[] = [...controlFiles].map(([name, data]) => ({
        path: `/${name}`,
        node: fileNode(data, { mode: PROGRAMS.includes(name) ? 0o755 : 0o644 }),
    }));
    async function member(name: string, content: readonly TarEntry[]): Promise<Member> {
        const tar = writeTar(content, { prefix: "./", mtime });
        return level === undefined
            ? { name: `${name}.tar`, content: tar }
            : { name: `${name}.tar.zst`, content: await compressZstd(tar, level) };
    }
    return writeArchive([
        { name: "debian-binary", content: Buffer.from("2.0\n") },
        await member("control", [{ path: "/", node: folderNode() }, ...control]),
        await member("data", entries),
    ]);
}
