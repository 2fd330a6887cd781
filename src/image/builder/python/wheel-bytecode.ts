/**
 * pip compiles what it installs, and on an emulated CPU that is a third of an installation. A wheel that brings its
 * bytecode along needs none of it (`no-compile`). Such a wheel has a build tag, so pip prefers it to the original;
 * whoever pins the hash of PyPI's file still gets that one.
 */
import { createHash } from "node:crypto";
import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { bytecodePath, type Python } from "./pyodide";
import { distInfoOf } from "./wheel";
import { contentOf, readZip, writeZip, zipMember } from "./zip";

const BUILD = "1drydock";

/** A larger wheel is there only with its bytecode: two of each would take the place of other packages. */
const MOST_TWICE = 300_000;

/** Adds a build with bytecode for each wheel in `folder`, and removes the originals of large ones. */
export async function addBytecode(folder: string, python: Python): Promise<void> {
    for (const filename of (await readdir(folder)).filter(name => name.endsWith(".whl"))) {
        const wheel = await readFile(join(folder, filename));
        const parts = filename.split("-");
        const name = [...parts.slice(0, 2), BUILD, ...parts.slice(-3)].join("-");
        await writeFile(join(folder, name), await withBytecode(filename, wheel, python));
        if (wheel.length > MOST_TWICE) await rm(join(folder, filename));
    }
}

async function withBytecode(filename: string, wheel: Buffer, python: Python): Promise<Buffer> {
    const members = await readZip(wheel);
    const info = distInfoOf(filename, members);
    const record = `${info}/RECORD`;
    members.delete(record);
    const files = new Map<string, Uint8Array>([...members].map(([path, member]) => [path, contentOf(member)]));
    const put = (path: string, content: Uint8Array): void => {
        files.set(path, content);
        members.set(path, zipMember(content, members.get(path)?.attributes));
    };
    const edit = (path: string, change: (text: string) => string): void =>
        put(path, Buffer.from(change(Buffer.from(files.get(path)!).toString("latin1")), "latin1"));

    edit(`${info}/WHEEL`, text => `${trimmed(text)}\nBuild: ${BUILD}\n`);
    // The body is the project's README. No command of pip shows it, yet pip reads it line by line five times.
    edit(`${info}/METADATA`, text => `${trimmed(text.replaceAll("\r\n", "\n").split("\n\n")[0]!)}\n`);

    // *.data holds scripts and headers, which are not modules.
    const sources = [...files]
        .filter(([path]) => path.endsWith(".py") && !path.includes(".data/"))
        .map(([path, source]) => ({ path, source }));
    for (const [index, code] of (await python.compile(sources)).entries())
        if (code) put(bytecodePath(sources[index]!.path, python.version), code);
    put(record, recordOf(files, record));

    // The wheel format recommends the metadata at the end of the archive.
    const rank = (path: string): number => Number(path.startsWith(`${info}/`)) + Number(path === record);
    return writeZip(new Map([...members].sort(([a], [b]) => rank(a) - rank(b))));
}

/** trimEnd() would also remove the byte 0xA0, with which a UTF-8 character may end. */
const trimmed = (text: string): string => text.replace(/[ \t\r\n]+$/, "");

function recordOf(files: ReadonlyMap<string, Uint8Array>, record: string): Buffer {
    const field = (text: string): string => (/[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);
    const rows = [...files].map(
        ([path, content]) =>
            `${field(path)},sha256=${createHash("sha256").update(content).digest("base64url")},${content.length}\n`,
    );
    return Buffer.from(`${rows.join("")}${field(record)},,\n`);
}
