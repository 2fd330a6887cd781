/** The files of a course that is to be imported. */
import { readdir, readFile, realpath, stat } from "node:fs/promises";
import { join, posix, sep } from "node:path";
import { DrydockError, messageOf } from "../../shared/errors";
import { asText, type FileContent } from "../../course/format/file-tree";
import { ImportReport } from "./report";

/** By path below the source folder, with "/" between its parts. Text has line ends of one character. */
export type SourceFiles = ReadonlyMap<string, FileContent>;

/** Bytes; larger files are not a lesson's. */
const LARGEST = 5_000_000;

/** What Git, npm and file managers leave in a folder. */
const passedOver = /^(?:\.git|node_modules|__MACOSX|\.DS_Store|\._.*|Thumbs\.db|desktop\.ini)$/i;

/** A link is followed only to a file within the folder. `report` learns what could not be read. Throws "import.no-folder". */
export async function readSource(folder: string, report = new ImportReport()): Promise<Map<string, FileContent>> {
    const about = await stat(folder).catch(() => undefined);
    if (!about?.isDirectory())
        throw new DrydockError(
            "import.no-folder",
            `There is no folder ${folder}.`,
            "Give the folder that holds the scenario's index.json or the labspace.yaml.",
        );
    const root = await realpath(folder);
    const files = new Map<string, FileContent>();
    const leaveOut = (file: string, why: string) =>
        report.add(
            "import.left-out",
            { file, line: 1 },
            `This was not read: ${why}.`,
            "If a lesson needs it, copy it into the lesson's folder.",
        );
    const take = async (path: string, isLink: boolean): Promise<void> => {
        const real = isLink ? await realpath(join(root, path)) : join(root, path);
        if (!real.startsWith(join(root, sep))) return leaveOut(path, "it is a link that leads out of the source");
        const found = await stat(real);
        if (found.isDirectory()) return isLink ? leaveOut(path, "it is a link to a folder") : walk(path);
        if (!found.isFile()) return;
        if (found.size > LARGEST) return leaveOut(path, `it is larger than ${LARGEST / 1e6} MB`);
        const bytes = new Uint8Array(await readFile(real));
        const text = asText(bytes);
        files.set(path, text?.replace(/^\uFEFF/, "").replaceAll("\r\n", "\n") ?? bytes);
    };
    const walk = async (below: string): Promise<void> => {
        for (const entry of await readdir(join(root, below), { withFileTypes: true })) {
            const path = posix.join(below, entry.name);
            if (!passedOver.test(entry.name))
                await take(path, entry.isSymbolicLink()).catch((thrown: unknown) => leaveOut(path, messageOf(thrown)));
        }
    };
    await walk("");
    return files;
}

/** A path that a file in `folder` names, below the source folder; undefined if it leads out of that. */
export function within(folder: string, path: string): string | undefined {
    const joined = posix.join(folder, path.trim().replaceAll("\\", "/").replace(/^\/+/, "")).replace(/\/$/, "");
    return /^\.\.(?:\/|$)/.test(joined) || joined === "." ? undefined : joined;
}

/** Of a file that the source names as a text or a script. undefined if there is no such file, or if it is binary. */
export function textOf(files: SourceFiles, path: string | undefined): string | undefined {
    const content = path === undefined ? undefined : files.get(path);
    if (content === undefined) return undefined;
    // without `stream`, Node.js 20 reads Windows-1252 as Latin-1 and loses curly quotes
    const text =
        typeof content === "string" ? content : new TextDecoder(encodingOf(content)).decode(content, { stream: true });
    return text.includes("\0") ? undefined : text.replace(/\r\n?/g, "\n");
}

/** Of text that is not UTF-8: what editors on Windows write. */
function encodingOf([first, second]: Uint8Array): string {
    if (first === 0xff && second === 0xfe) return "utf-16le";
    return first === 0xfe && second === 0xff ? "utf-16be" : "windows-1252";
}

/** "step2" before "step10". */
export const byName = new Intl.Collator("en", { numeric: true }).compare;
