/** The files of a workspace in memory, which of them may be kept, and the list that is shown. */
import { DrydockError } from "../../shared/errors";
import { msg, sentences } from "../../shared/i18n/message";
import { isWorkspacePath } from "../format/markdown/fences";
import { missing } from "./refusals";
import { COUNT_LIMIT, FILE_LIMIT, TOTAL_LIMIT, type Listing, type WorkspaceEntry } from "./workspace";

/** `bytes` is undefined for a file that is not kept. */
export interface KeptFile {
    size: number;
    bytes: Uint8Array | undefined;
}

export class KeptFiles {
    readonly files = new Map<string, KeptFile>();
    /** All folders. As in the guest, a folder stays when its last file goes. */
    readonly folders = new Set<string>();
    /** Files that a fresh machine gets as executable. */
    readonly executables = new Set<string>();
    /** Of the files that are kept. */
    #total = { bytes: 0, files: 0 };

    has(path: string): boolean {
        return this.files.has(path) || this.folders.has(path);
    }

    /** Stores the content if it is within the limits; otherwise returns the reason. */
    set(path: string, bytes: Uint8Array): DrydockError | undefined {
        const refusal = this.#refusal(path, bytes.byteLength);
        this.#uncount(path);
        this.folders.delete(path); // a path is either a file or a folder: a reset may write a file where the student made a folder
        this.files.set(path, { size: bytes.byteLength, bytes: refusal ? undefined : bytes });
        this.#addAbove(path);
        if (refusal) return refusal;
        this.#total.bytes += bytes.byteLength;
        this.#total.files++;
        return undefined;
    }

    /** Whether a file of that many bytes can be kept. */
    hasRoom(path: string, size: number): boolean {
        const before = this.files.get(path)?.bytes;
        const files = this.#total.files - (before ? 1 : 0);
        const bytes = this.#total.bytes - (before?.byteLength ?? 0) + size;
        return size <= FILE_LIMIT && bytes <= TOTAL_LIMIT && files < COUNT_LIMIT;
    }

    /** Records a file that is too large to be read, or has no room. */
    setUnread(path: string, size: number): DrydockError {
        this.delete(path);
        this.files.set(path, { size, bytes: undefined });
        this.#addAbove(path);
        return this.#refusal(path, size) ?? tooLarge(path);
    }

    setExecutable(path: string, executable: boolean): void {
        if (executable) this.executables.add(path);
        else this.executables.delete(path);
    }

    addFolder(path: string): void {
        this.folders.add(path);
        this.#addAbove(path);
    }

    delete(path: string): void {
        this.#uncount(path);
        this.files.delete(path);
        this.executables.delete(path);
        this.folders.delete(path);
    }

    /** Whether no file is in the way. */
    mayBeFolder(path: string): boolean {
        return !this.files.has(path) && this.fileAbove(path) === undefined;
    }

    /** The file that is where `path` needs a folder. */
    fileAbove(path: string): string | undefined {
        return foldersAbove(path).find(one => this.files.has(one));
    }

    /** Folders with nothing in them. */
    emptyFolders(): string[] {
        const parents = new Set([...this.files.keys(), ...this.folders].map(path => foldersAbove(path)[0]));
        return [...this.folders].filter(path => !parents.has(path)).slice(0, COUNT_LIMIT);
    }

    /** Kept files that are executable without starting with "#!". */
    plainExecutables(): string[] {
        return [...this.executables].filter(path => {
            const bytes = this.files.get(path)?.bytes;
            return bytes && !isScript(bytes);
        });
    }

    /** Paths of the files in the folder `path`, at any depth. */
    below(path: string): string[] {
        return [...this.files.keys()].filter(file => file.startsWith(`${path}/`));
    }

    entries(): WorkspaceEntry[] {
        const folders = [...this.folders].map((path): WorkspaceEntry => ({
            path,
            kind: "folder",
            size: 0,
            kept: true,
        }));
        const files = [...this.files].map(([path, { size, bytes }]): WorkspaceEntry => ({
            path,
            kind: "file",
            size,
            kept: bytes !== undefined,
        }));
        return [...folders, ...files].sort((one, other) => (one.path < other.path ? -1 : 1));
    }

    /** What a fresh machine would get. */
    list(): Listing {
        const entries = this.entries()
            .filter(({ kept }) => kept)
            .map(({ path, kind, size }) => {
                const bytes = this.files.get(path)?.bytes;
                return {
                    path,
                    kind,
                    size,
                    mode: !bytes || isScript(bytes) || this.executables.has(path) ? 0o755 : 0o644,
                };
            });
        const read = async (path: string) => {
            const bytes = this.files.get(path)?.bytes;
            if (!bytes) throw missing(path);
            return bytes;
        };
        return { fromGuest: false, entries, read };
    }

    /** That some files had no room, in one notice for all. */
    get overflow(): DrydockError | undefined {
        const left = this.#left();
        if (left.length === 0) return undefined;
        const [megabytes, limit] = [TOTAL_LIMIT >> 20, COUNT_LIMIT];
        const folder = this.#fullest();
        return new DrydockError(
            "workspace.full",
            left.length === 1
                ? msg('"{path}" is only in the machine: the workspace has more than {megabytes} MB or {limit} files.', {
                      path: left[0]![0],
                      megabytes,
                      limit,
                  })
                : msg(
                      "{count, plural, one {# file is} other {# files are}} only in the machine: the workspace has more than {megabytes} MB or {limit} files.",
                      { count: left.length, megabytes, limit },
                  ),
            sentences(
                msg("What is only there is lost when the machine restarts."),
                folder
                    ? msg('Remove what you do not need; most is in the folder "{folder}".', { folder })
                    : msg("Remove what you do not need."),
            ),
        );
    }

    /** Files that had no room when they came, as many as have it now. */
    fitting(): string[] {
        const left = this.#left();
        let room = TOTAL_LIMIT - this.#total.bytes;
        const places = COUNT_LIMIT - this.#total.files;
        return left
            .slice(0, Math.max(0, places))
            .filter(([, { size }]) => (room -= size) >= 0)
            .map(([path]) => path);
    }

    #left(): [string, KeptFile][] {
        return [...this.files].filter(([, { bytes, size }]) => !bytes && size <= FILE_LIMIT);
    }

    /** The deepest folder with more than half of all files, or of their bytes. */
    #fullest(): string {
        const sums = new Map<string, { count: number; bytes: number }>();
        const all = { count: this.files.size, bytes: 0 };
        for (const [path, { size }] of this.files) {
            all.bytes += size;
            for (const folder of foldersAbove(path)) {
                const { count, bytes } = sums.get(folder) ?? { count: 0, bytes: 0 };
                sums.set(folder, { count: count + 1, bytes: bytes + size });
            }
        }
        const most = [...sums].filter(([, { count, bytes }]) => count > all.count / 2 || bytes > all.bytes / 2);
        return most.reduce((deepest, [folder]) => (folder.length > deepest.length ? folder : deepest), "");
    }

    #uncount(path: string): void {
        const bytes = this.files.get(path)?.bytes;
        if (!bytes) return;
        this.#total.bytes -= bytes.byteLength;
        this.#total.files--;
    }

    #addAbove(path: string): void {
        for (const folder of foldersAbove(path)) this.folders.add(folder);
    }

    #refusal(path: string, size: number): DrydockError | undefined {
        if (size > FILE_LIMIT) return tooLarge(path);
        if (this.hasRoom(path, size)) return undefined;
        return new DrydockError(
            "workspace.full",
            msg(
                'The workspace has more than {totalMegabytes} MB or {limit} files, so "{path}" is only in the machine.',
                { totalMegabytes: TOTAL_LIMIT >> 20, limit: COUNT_LIMIT, path },
            ),
            msg("It is lost when the machine restarts. Remove files that you do not need."),
        );
    }
}

/** Starts with "#!": what the student runs must be executable. */
export const isScript = (bytes: Uint8Array): boolean => bytes[0] === 0x23 && bytes[1] === 0x21;

/** "a/b/c" gives "a/b" and "a". */
export function foldersAbove(path: string): string[] {
    const folders = [];
    for (let at = path.lastIndexOf("/"); at > 0; at = path.lastIndexOf("/", at - 1)) folders.push(path.slice(0, at));
    return folders;
}

/** A new name for a file or folder whose name is needed for one of the other kind. */
export function asideName(path: string, isTaken: (path: string) => boolean): string {
    let name = `${path}.moved`;
    for (let number = 2; isTaken(name); number++) name = `${path}.moved-${number}`;
    return name;
}

const tooLarge = (path: string) =>
    new DrydockError(
        "workspace.file-too-large",
        msg('"{path}" is larger than {megabytes} MB, so it is only in the machine.', {
            path,
            megabytes: FILE_LIMIT >> 20,
        }),
        msg("It is lost when the machine restarts."),
    );

/** A path that stays inside the workspace. */
export const isPath = (path: unknown): path is string =>
    typeof path === "string" && isWorkspacePath(path) && path.length <= 400;

/** Rejects with "workspace.bad-path" if the path leaves the workspace. */
export function goodPath(path: string): string {
    if (isPath(path)) return path;
    throw new DrydockError(
        "workspace.bad-path",
        msg('"{path}" is not a valid file name in the workspace.', { path }),
        msg('Use a name without a leading slash and without "..".'),
    );
}
