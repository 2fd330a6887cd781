/** Lists a folder or a zip without following a link or unpacking anything. */
import { isUtf8 } from "node:buffer";
import { openAsBlob } from "node:fs";
import { lstat, readdir, readFile } from "node:fs/promises";
import { basename, sep } from "node:path";
import {
    folderAmong,
    GENERATED,
    isWanted,
    LITTER,
    type Incoming,
    type IncomingFile,
} from "../../../course/workspace/transfer/incoming";
import { readZip, type ZipContent } from "../../../course/workspace/transfer/read-zip";
import { DrydockError } from "../../../shared/errors";
import { hostLanguages } from "../../../shared/node/host-languages";

/** Bytes of a zip within a folder or a zip. Most of a large one is usually node_modules. */
const ZIP_LIMIT = 256 << 20;

/** `skip`: a folder that is left out. */
export async function folderEntries(folder: string, skip?: string): Promise<Incoming[]> {
    const entries: Incoming[] = [];
    async function list(place: Buffer, prefix: string): Promise<void> {
        for (const raw of await readdir(place, { encoding: "buffer" })) {
            // unzip writes the names of a zip from Windows in Latin-1
            const name = raw.toString(isUtf8(raw) ? "utf8" : "latin1");
            const [inner, path] = [Buffer.concat([place, Buffer.from(sep), raw]), prefix + name];
            const found = await lstat(inner);
            const [size, executable] = [found.size, (found.mode & 0o100) !== 0];
            if (found.isFile()) entries.push({ kind: "file", path, size, executable, read: () => readFile(inner) });
            else if (!found.isDirectory()) entries.push({ kind: "link", path });
            else if ((isWanted(name) || name === ".git") && inner.toString() !== skip)
                // reading it is an error of that one submission
                await list(inner, `${path}/`).catch((thrown: Error) =>
                    entries.push({ kind: "file", path, size: 0, read: () => Promise.reject(thrown) }),
                );
        }
    }
    await list(Buffer.from(folder), "");
    return withoutLitter(entries);
}

const withoutLitter = (entries: readonly Incoming[]): Incoming[] =>
    entries.filter(
        entry =>
            entry.kind !== "folder" &&
            !folderAmong(GENERATED, entry) &&
            !entry.path.split("/").some(part => LITTER.test(part)),
    );

async function contentOf(zip: File): Promise<ZipContent> {
    const { entries, guessed } = await readZip(zip, hostLanguages());
    return { entries: withoutLitter(entries), guessed };
}

/** For the zip that the instructor named. Rejects as `readZip` does. */
export const zipFileEntries = async (path: string): Promise<Incoming[]> =>
    (await contentOf(new File([await openAsBlob(path)], basename(path)))).entries;

/** Rejects with "transfer.too-large", and as `readZip` does. */
export async function zipContent(zip: IncomingFile): Promise<ZipContent> {
    if (zip.size > ZIP_LIMIT)
        throw new DrydockError(
            "transfer.too-large",
            `${zip.path} is larger than ${ZIP_LIMIT >> 20} MB, which is the limit.`,
            "Review it by hand.",
        );
    return contentOf(new File([(await zip.read()) as Uint8Array<ArrayBuffer>], zip.path));
}

/** Those in a folder, by their paths within it. `folder` is "" or ends in a slash. */
export const entriesIn = (entries: readonly Incoming[], folder: string): Incoming[] =>
    entries
        .filter(({ path }) => path.startsWith(folder))
        .map(entry => ({ ...entry, path: entry.path.slice(folder.length) }));
