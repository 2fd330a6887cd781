/** What a zip or a folder of the student's computer holds, and which of it may come into the workspace. */
import { isHistory, requiredFolders } from "./git-history";
import { encodeText } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { msg, sentences, type Message, type Translatable } from "../../../shared/i18n/message";
import { foldersAbove, isPath } from "../saved-files";
import { COUNT_LIMIT, FILE_LIMIT, TOTAL_LIMIT } from "../workspace";

export type Incoming =
    | { kind: "folder"; path: string }
    | { kind: "link"; path: string }
    | {
          kind: "file";
          path: string;
          /** Bytes. */
          size: number;
          /** undefined: the source does not say. */
          executable?: boolean;
          read(): Promise<Uint8Array>;
      };

export type IncomingFile = Extract<Incoming, { kind: "file" }>;

export interface Selection {
    files: IncomingFile[];
    /** All folders, also those that the source names only as part of a path. */
    folders: string[];
    /** The folder that everything is in, if there is one. */
    top: string | undefined;
    /** Names of the folders that were left out: "node_modules". */
    leftOut: string[];
    /** Paths of the links, which are left out. */
    links: string[];
}

/** Tools create these for one kind of computer, and they have thousands of files. */
export const GENERATED: readonly string[] = ["node_modules", ".venv", "venv", "__pycache__"];

const LEFT_OUT = [...GENERATED, ".git"];

/** What macOS and Windows add to a folder or a zip. */
export const LITTER = /^(__MACOSX|\.DS_Store|\._.*|Icon\r|Thumbs\.db|desktop\.ini)$/i;

/** The part of `path` that is one of these folders. A file of that name is not one. */
export const folderAmong = (names: readonly string[], { path, kind }: { path: string; kind: string }) =>
    path
        .split("/")
        .slice(0, kind === "file" ? -1 : undefined)
        .find(part => names.includes(part));

/** Whether the content of a folder of this name is wanted. */
export const isWanted = (folder: string): boolean => !LEFT_OUT.includes(folder) && !LITTER.test(folder);

/**
 * Reads no file's content. `source`: its name for the student. `withHistory`: also take the data in .git. Rejects with "transfer.outside", "transfer.bad-name",
 * "transfer.twice", "transfer.too-many" and "transfer.too-large".
 */
export async function select(
    entries: Iterable<Incoming> | AsyncIterable<Incoming>,
    source: Translatable,
    { withHistory = false } = {},
): Promise<Selection> {
    const files = new Map<string, IncomingFile>();
    const [folders, leftOut, tops] = [new Set<string>(), new Set<string>(), new Set<string>()];
    const links: string[] = [];
    const history = new Map<string, IncomingFile>();
    for await (const found of entries) {
        const entry = { ...found, path: cleanPath(found.path, source) };
        const parts = entry.path.split("/");
        if (entry.path === "" || parts.some(part => LITTER.test(part))) continue;
        tops.add(parts[0]!);
        const unwanted = folderAmong(withHistory ? GENERATED : LEFT_OUT, entry);
        if (unwanted) {
            leftOut.add(unwanted);
            continue;
        }
        if (folderAmong([".git"], entry)) {
            if (entry.kind === "file" && isHistory(entry.path) && isPath(entry.path) && history.size <= COUNT_LIMIT)
                history.set(entry.path, entry);
            continue;
        }
        if (!isPath(entry.path) || parts.some(part => /\p{Cc}/u.test(part) || encodeText(part).byteLength > 255))
            throw badName(entry.path, source);
        for (const folder of foldersAbove(entry.path)) folders.add(folder);
        if (entry.kind === "folder") folders.add(entry.path);
        else if (entry.kind === "link") links.push(entry.path);
        else if (files.has(entry.path)) throw twice(entry.path, source);
        else files.set(entry.path, entry);
        if (files.size > COUNT_LIMIT) throw tooMany("files", source);
        if (folders.size > COUNT_LIMIT) throw tooMany("folders", source);
    }
    const both = [...folders].find(folder => files.has(folder));
    if (both !== undefined) throw twice(both, source);
    const all = [...files.values()];
    if (totalSize(all) > TOTAL_LIMIT) throw tooLarge(all, source);
    const [commits, paths] = [[...history.values()], [...history.keys()]];
    // a history that the browser stores only in part would be corrupt after a reload
    const fits =
        all.length + commits.length <= COUNT_LIMIT &&
        totalSize([...all, ...commits]) <= TOTAL_LIMIT &&
        commits.every(({ size }) => size <= FILE_LIMIT);
    if (fits && paths.some(path => path.includes(".git/objects/"))) {
        all.push(...commits);
        for (const folder of [...paths.flatMap(foldersAbove), ...requiredFolders(paths)]) folders.add(folder);
    } else if (commits.length > 0) leftOut.add(".git");
    const top = tops.size === 1 ? [...tops].find(name => folders.has(name)) : undefined;
    return { files: all, folders: [...folders], top, leftOut: [...leftOut].sort(), links };
}

/** One file at a time. Rejects as their `read` does. */
export async function readSelection({ files }: Pick<Selection, "files">): Promise<Map<string, Uint8Array>> {
    const read = new Map<string, Uint8Array>();
    for (const file of files) read.set(file.path, await file.read());
    return read;
}

export const totalSize = (files: readonly { size: number }[]): number => files.reduce((sum, { size }) => sum + size, 0);

/** The largest of some files, in words. */
export function largest(files: readonly { path: string; size: number }[]): Message {
    const { path, size } = files.reduce((most, file) => (file.size > most.size ? file : most));
    return msg('The largest file is "{path}" ({megabytes, number, ::.0} MB).', { path, megabytes: size / (1 << 20) });
}

/** macOS stores "é" as two characters, and a Dockerfile that names the file has it as one. */
function cleanPath(path: string, source: Translatable): string {
    const parts = path.split("/").filter(part => part !== "" && part !== ".");
    // some services give their zips an entry "/"
    if (parts.includes("..") || (parts.length > 0 && /^(\/|[a-z]:\/)/i.test(path)))
        throw new DrydockError(
            "transfer.outside",
            msg('{source} has a path that leads out of the workspace: "{path}".', { source, path: path.slice(0, 200) }),
            msg('Nothing was added. Zip the project\'s folder again, so that no path starts with "/" or has "..".'),
        );
    return parts.join("/").normalize("NFC");
}

const badName = (path: string, source: Translatable) =>
    new DrydockError(
        "transfer.bad-name",
        msg("{source} has a name that the workspace cannot take: {path}.", {
            source,
            path: JSON.stringify(path.slice(0, 200)),
        }),
        msg(
            "Nothing was added. Rename it: a path can have 400 characters, a name 255 bytes, and neither has backslashes or control characters.",
        ),
    );

const twice = (path: string, source: Translatable) =>
    new DrydockError(
        "transfer.twice",
        msg('{source} has "{path}" twice.', { source, path }),
        msg("Nothing was added. Rename or remove one."),
    );

const tooMany = (what: "files" | "folders", source: Translatable) =>
    new DrydockError(
        "transfer.too-many",
        what === "files"
            ? msg("{source} has more than {limit, number} files, which is the limit.", { source, limit: COUNT_LIMIT })
            : msg("{source} has more than {limit, number} folders, which is the limit.", {
                  source,
                  limit: COUNT_LIMIT,
              }),
        msg("Nothing was added. Leave out build output and data, and try again."),
    );

const tooLarge = (files: readonly IncomingFile[], source: Translatable) =>
    new DrydockError(
        "transfer.too-large",
        msg("{source} has more than {totalMegabytes} MB of files, which is the limit.", {
            source,
            totalMegabytes: TOTAL_LIMIT >> 20,
        }),
        sentences(msg("Nothing was added. Leave out build output and data, and try again."), largest(files)),
    );
