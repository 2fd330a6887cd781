/** Puts files of the student's computer into the workspace. Everything is read and checked before anything changes. */
import { gitFolderOf } from "./git-history";
import { DrydockError } from "../../../shared/errors";
import { sameBytes } from "../../../shared/bytes/same-bytes";
import { msg } from "../../../shared/i18n/message";
import { foldersAbove, goodPath, isScript, KeptFiles } from "../saved-files";
import { COUNT_LIMIT, FILE_LIMIT, TOTAL_LIMIT, type Listing, type Workspace } from "../workspace";
import type { Selection } from "./incoming";

/** What an addition replaces is moved into a numbered folder in this one. */
const REPLACED = ".replaced";

/** Files written together: the file tree is drawn once for all of them. */
const BATCH = 50;

/**
 * "zip": its top folder is only the wrapping. "folder": its content is the project, unless the workspace holds another.
 * "files": loose files, which go into `folder`.
 */
export type Origin = { kind: "zip" | "folder" } | { kind: "files"; folder: string };

export interface NewFile {
    path: string;
    bytes: Uint8Array;
    executable: boolean;
}

export interface Addition {
    /** Without those that the workspace has already. */
    files: NewFile[];
    /** The new ones. */
    folders: string[];
    /** Files and folders of the workspace that are in the way. */
    replaced: string[];
    /** Where those go. */
    aside: string;
    /** The folder that gets the files; "" for the workspace itself. */
    into: string;
}

/** Changes nothing. Rejects with "transfer.link-in-the-way", "transfer.needs-machine", and as the files' `read` does. */
export async function planAddition(workspace: Workspace, selection: Selection, origin: Origin): Promise<Addition> {
    const listing = await workspace.list();
    const there = new Map(listing.entries.map(entry => [entry.path, entry]));
    const { into, place } = placing(selection, origin, listing);
    const inTheWay = (path: string) => {
        const entry = there.get(path);
        // writing through a link would change a file elsewhere, unasked
        if (entry?.kind === "link" || entry?.kind === "other") throw linkInTheWay(path);
        return entry;
    };
    // mixing two histories could orphan the commits that were made here
    const isInOwnRepository = (path: string): boolean => there.has(gitFolderOf(`${path}/.`) ?? "");
    const folders = selection.folders
        .map(place)
        .filter(path => path !== "" && !isInOwnRepository(path) && inTheWay(path)?.kind !== "folder");
    const replaced = folders.filter(path => there.has(path));
    const files: NewFile[] = [];
    for (const file of selection.files) {
        const path = goodPath(place(file.path));
        if (isInOwnRepository(path)) continue;
        const [bytes, old] = [await file.read(), inTheWay(path)];
        const wasExecutable = old?.kind === "file" && (old.mode & 0o100) !== 0;
        const executable = isScript(bytes) || (file.executable ?? wasExecutable);
        const same =
            old?.kind === "file" && old.size === file.size && sameBytes(await listing.read(path, TOTAL_LIMIT), bytes);
        if (same && executable === wasExecutable) continue;
        if (old && !same) replaced.push(path);
        files.push({ path, bytes, executable });
    }
    const addition = { files, folders, replaced, aside: freeFolder(listing, selection.folders.map(place)), into };
    for (const path of replaced) goodPath(`${addition.aside}/${path}`);
    if (!listing.fromGuest) requireRoom(workspace, addition);
    return addition;
}

/** `onProgress`: how many files are written. */
export async function add(workspace: Workspace, addition: Addition, onProgress: (done: number) => void): Promise<void> {
    const { files, folders, replaced, aside } = addition;
    for (const path of replaced) await workspace.rename(path, `${aside}/${path}`);
    for (let at = 0; at < files.length; at += BATCH) {
        onProgress(at);
        const batch = files.slice(at, at + BATCH);
        await Promise.all(batch.map(({ path, bytes, executable }) => workspace.write(path, bytes, { executable })));
    }
    // the others came with what is in them
    const filled = new Set([...files.map(({ path }) => path), ...folders].flatMap(foldersAbove));
    for (const path of folders) if (!filled.has(path)) await workspace.create(path, "folder");
}

function placing({ top, files: all }: Selection, origin: Origin, { entries }: Listing) {
    const files = all.filter(({ path }) => !gitFolderOf(path));
    if (origin.kind === "files") {
        const { folder } = origin;
        return { into: folder, place: (path: string) => (folder === "" ? path : `${folder}/${path}`) };
    }
    if (top === undefined) return { into: "", place: (path: string) => path };
    const unwrapped = (path: string) => path.slice(top.length + 1);
    const present = new Set(entries.filter(({ kind }) => kind === "file").map(({ path }) => path));
    const known = (place: (path: string) => string) => files.filter(({ path }) => present.has(place(path))).length;
    const sameProject =
        known(unwrapped) >
        Math.max(
            files.length / 2,
            known(path => path),
        );
    const isProject = origin.kind === "zip" || sameProject || (present.size === 0 && files.length > 0);
    return isProject ? { into: "", place: unwrapped } : { into: top, place: (path: string) => path };
}

/** A downloaded workspace may bring such folders along. */
function freeFolder({ entries }: Listing, arriving: readonly string[]): string {
    const taken = new Set([...entries.map(({ path }) => path), ...arriving]);
    let number = 1;
    while (taken.has(`${REPLACED}/${number}`)) number++;
    return `${REPLACED}/${number}`;
}

/**
 * Without a machine, a file that the browser does not store would be nowhere. Nor can a folder be moved aside: a machine
 * that resumes may have more in it.
 */
function requireRoom(workspace: Workspace, { files, replaced, aside }: Addition): void {
    const trial = new KeptFiles();
    const moved = new Set(replaced);
    for (const { path, kind } of workspace.files.state) if (kind === "folder") trial.addFolder(path);
    for (const [path, bytes] of workspace.contents()) trial.set(moved.has(path) ? `${aside}/${path}` : path, bytes);
    const refused = files.find(({ path, bytes }) => trial.folders.has(path) || trial.set(path, bytes) !== undefined);
    if (refused)
        throw new DrydockError(
            "transfer.needs-machine",
            msg('"{path}" can be added only while the machine runs.', { path: refused.path }),
            msg(
                "Nothing was added. Try again when the terminal shows a prompt. Without the machine, the browser stores {limit, number} files of up to {megabytes} MB, and {totalMegabytes} MB in all.",
                { limit: COUNT_LIMIT, megabytes: FILE_LIMIT >> 20, totalMegabytes: TOTAL_LIMIT >> 20 },
            ),
        );
}

const linkInTheWay = (path: string) =>
    new DrydockError(
        "transfer.link-in-the-way",
        msg('"{path}" in the workspace is a link or a special file, and cannot be replaced.', { path }),
        msg("Nothing was added. Remove or rename it in the terminal, and try again."),
    );
