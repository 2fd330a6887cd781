/**
 * Debian's binary packages: an `ar` archive of "debian-binary", "control.tar.*" and "data.tar.*".
 *
 * Debian compresses them with xz, which takes an emulated processor many times longer to decompress than zstd; the
 * content stays as Debian made it, but for one line of Python's packages, and the needs and the largest files of a few others.
 */
import { spawn } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { DrydockError } from "../../../shared/errors";
import { run } from "../stage-runner/program";
import { readTar, type TarEntry } from "../tree/tar";
import { decompress } from "./compression";
import { fieldsOf } from "./deb-repository";

const MAGIC = Buffer.from("!<arch>\n");
const HEADER = 60;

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

/** Rejects with "image.deb-damaged". */
export async function readDeb(path: string): Promise<Deb> {
    const members = readArchive(await readFile(path), path);
    const [controlEntries, entries] = await Promise.all([
        tarIn(members, "control", path),
        tarIn(members, "data", path),
    ]);
    const controlFiles = new Map<string, Buffer>();
    for (const { path, node } of controlEntries) if (node.kind === "file") controlFiles.set(path.slice(1), node.data);
    const control = fieldsOf(controlFiles.get("control")?.toString() ?? "");
    const [name, version] = [control.get("Package"), control.get("Version")];
    if (!name || !version) throw damaged(path);
    return { name, version, control, controlFiles, entries };
}

async function tarIn(members: readonly Member[], part: "control" | "data", path: string): Promise<TarEntry[]> {
    const member = members.find(({ name }) => name.startsWith(`${part}.tar`));
    if (!member) throw damaged(path);
    try {
        return readTar(await decompress(member.content));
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

/** Of zstd. Level 19 makes the packages an eighth smaller, and takes over ten times as long. */
const DEB_LEVEL = 9;

interface Context {
    log: string;
    signal: AbortSignal;
}

/**
 * Writes the package at `from` to `to`, with zstd inside. Resolves to its control paragraph. `needs`: what packages depend on, by
 * their names, where that is not what Debian says. `without`: patterns of files that are left out.
 */
export async function repackWithZstd(
    from: string,
    to: string,
    { needs, without }: { needs: Readonly<Record<string, readonly string[]>>; without: readonly string[] },
    context: Context,
): Promise<string> {
    const members = readArchive(await readFile(from), from);
    const packed = members.map(async ({ name, content }): Promise<Member> => {
        const tar = /^((?:control|data)\.tar)(?:\.\w+)?$/.exec(name)?.[1];
        if (!tar) return { name, content };
        const plain = name.endsWith(".xz")
            ? await filter("xz", ["-dc"], content, context.signal)
            : name === tar
              ? content
              : undefined;
        const kept =
            plain && tar === "data.tar" && without.length > 0
                ? await filter(
                      "tar",
                      ["--wildcards", "--wildcards-match-slash", "--delete", "-f", "-", ...without],
                      plain,
                      context.signal,
                  )
                : plain;
        return kept
            ? {
                  name: `${tar}.zst`,
                  content: await filter(
                      "zstd",
                      ["-q", "-c", "--no-check", `-${DEB_LEVEL}`],
                      tar === "control.tar" ? withNeeds(withoutByteCompiling(kept), needs) : kept,
                      context.signal,
                  ),
              }
            : { name, content };
    });
    await writeFile(to, writeArchive(await Promise.all(packed)));
    return run("dpkg-deb", ["--field", to], { log: "/dev/null", signal: context.signal });
}

/**
 * Python's packages compile the whole standard library when they are set up, which takes an emulated processor minutes. Python compiles
 * what it imports anyway. The line becomes one of the same length that does nothing, so that the archive around it stays valid.
 */
export const withoutByteCompiling = (controlTar: Buffer): Buffer =>
    Buffer.from(
        controlTar
            .toString("latin1")
            .replace(/\/usr\/bin\/python3\.\d+ -E -S (?=\/usr\/lib\/python3\.\d+\/py_compile\.py )/g, line =>
                ":".padEnd(line.length),
            ),
        "latin1",
    );

const BLOCK = 512;
const padded = (length: number): number => Math.ceil(length / BLOCK) * BLOCK;

/** The control archive with another line of dependencies, if `needs` names its package. */
export function withNeeds(controlTar: Buffer, needs: Readonly<Record<string, readonly string[]>>): Buffer {
    for (let at = 0, size: number; at + BLOCK <= controlTar.length; at += BLOCK + padded(size)) {
        size = parseInt(controlTar.toString("latin1", at + 124, at + 135), 8) || 0;
        if (!/^(\.\/)?control\0/.test(controlTar.toString("latin1", at, at + 100))) continue;
        const text = controlTar.toString("utf8", at + BLOCK, at + BLOCK + size);
        const needed = needs[/^Package: (.+)$/m.exec(text)?.[1] ?? ""];
        if (needed === undefined) return controlTar;
        const content = Buffer.from(text.replace(/^Depends: .*(\n .*)*/m, `Depends: ${needed.join(", ")}`));
        const header = Buffer.from(controlTar.subarray(at, at + BLOCK));
        header.write(content.length.toString(8).padStart(11, "0"), 124, "latin1");
        // the sum of the header's bytes, taken with spaces in the sum's own place
        header.fill(" ", 148, 156);
        const sum = header.reduce((total, byte) => total + byte, 0);
        header.write(`${sum.toString(8).padStart(6, "0")}\0`, 148, "latin1");
        return Buffer.concat([
            controlTar.subarray(0, at),
            header,
            content,
            Buffer.alloc(padded(content.length) - content.length),
            controlTar.subarray(at + BLOCK + padded(size)),
        ]);
    }
    return controlTar;
}

/** A program's output for this input; both are bytes. */
function filter(program: string, argv: readonly string[], input: Buffer, signal: AbortSignal): Promise<Buffer> {
    return new Promise((resolve, reject) => {
        const child = spawn(program, argv, { stdio: ["pipe", "pipe", "inherit"], signal });
        const parts: Buffer[] = [];
        child.stdout.on("data", (part: Buffer) => parts.push(part));
        child.stdin.on("error", () => undefined); // if the program ends early, its status shows it
        child.stdin.end(input);
        child.on("error", cause =>
            reject(
                new DrydockError(
                    "image.program-missing",
                    `The program ${program} could not be run.`,
                    "Install what `npm run drydock -- image packages` lists, then run the build again.",
                    { cause },
                ),
            ),
        );
        child.on("close", code =>
            code === 0
                ? resolve(Buffer.concat(parts))
                : reject(
                      new DrydockError(
                          "image.program-failed",
                          `${program} ended with status ${code}.`,
                          "Build again. If that fails too, look at the package.",
                      ),
                  ),
        );
    });
}
