/** Finds the project in what a student submitted: in a zip, in a folder within that, or among several attempts. */
import { basename } from "node:path";
import { isSubmitted } from "../../../course/project/submitted-files";
import { foldersAbove } from "../../../course/workspace/saved-files";
import { gitFolderOf, isHistory } from "../../../course/workspace/transfer/git-history";
import {
    readSelection,
    select,
    totalSize,
    type Incoming,
    type IncomingFile,
} from "../../../course/workspace/transfer/incoming";
import { TOTAL_LIMIT } from "../../../course/workspace/workspace";
import { DrydockError } from "../../../shared/errors";
import { english } from "../../../shared/i18n/translate";
import { HAND_IN_ENDING, HAND_IN_LIMIT, readHandIn } from "../../hand-in/hand-in";
import { ADJUSTMENTS_FILE } from "../adjustments";
import { entriesIn, zipContent } from "./entries";

export interface WantedProject {
    /** Whether a lesson in a hand-in is this project. */
    isProject(id: string): boolean;
    /** The paths of its reference solution and starter files. */
    paths: readonly string[];
}

export interface FoundProject {
    files: Map<string, Uint8Array>;
    /** Reads the files of its .git folder that are only data. */
    history(): Promise<Map<string, Uint8Array>>;
    /** Choices that the instructor should know of; sentences. */
    notes: string[];
}

const DOCUMENT = /\.(md|txt|pdf|docx?|odt|html|png|jpe?g|mp4)$/i;
const ARCHIVE = /\.(zip|tar|tgz|gz|xz|bz2|7z|rar)$/i;
const ZIP_DEPTH = 3;

export const isPackage = ({ path }: Incoming): boolean => ARCHIVE.test(path) || path.includes(HAND_IN_ENDING);
export const isDocument = ({ path }: Incoming): boolean => DOCUMENT.test(path);

/** Bytes. */
const HISTORY_LIMIT = 5 * TOTAL_LIMIT;

const inNaturalOrder = new Intl.Collator("en", { numeric: true }).compare;

/** Compose reads any of four names. */
export const pathKey = (path: string): string => path.toLowerCase().replace(/(docker-)?compose\.ya?ml$/, "compose");

/** The folders that have the most of the project's files, and of those the shallowest. Documents only break a tie. */
export function rootsOf(entries: readonly Incoming[], { paths }: Pick<WantedProject, "paths">): string[] {
    const wanted = new Set(paths.map(pathKey));
    const scores = new Map<string, number>();
    for (const { path } of entries.filter(entry => entry.path.length <= 1_000 && isSubmitted(entry.path)))
        for (const root of ["", ...foldersAbove(path).map(folder => `${folder}/`)])
            if (wanted.has(pathKey(path.slice(root.length))))
                scores.set(root, (scores.get(root) ?? 0) + (DOCUMENT.test(path) ? 1 : 1_000));
    const depthOf = (root: string): number => root.split("/").length;
    const ranked = [...scores].sort(([one, first], [other, second]) => second - first || depthOf(one) - depthOf(other));
    return ranked
        .filter(([root, score]) => score === ranked[0]![1] && depthOf(root) === depthOf(ranked[0]![0]))
        .map(([root]) => root)
        .sort(inNaturalOrder);
}

/** The innermost folder that has them all. */
export function commonFolder(entries: readonly Incoming[]): string {
    const above = foldersAbove(entries[0]?.path ?? "")
        .map(folder => `${folder}/`)
        .sort((one, other) => other.length - one.length);
    return above.find(folder => entries.every(({ path }) => path.startsWith(folder))) ?? "";
}

export const unusable = (message: string): DrydockError =>
    new DrydockError("project.unreadable", message, "Review it by hand.");

async function handedEntries(file: IncomingFile, wanted: WantedProject): Promise<Incoming[]> {
    if (file.size > HAND_IN_LIMIT) throw unusable(`${file.path} is too large for a hand-in.`);
    const handed = (await readHandIn(new Uint8Array(await file.read()))).lessons.find(({ id }) => wanted.isProject(id));
    if (!handed) throw unusable(`${file.path} is a hand-in of other lessons.`);
    return [...handed.files].map(([path, bytes]) => ({
        kind: "file",
        path,
        size: bytes.byteLength,
        read: () => Promise.resolve(bytes),
    }));
}

async function zipEntries(zip: IncomingFile, notes: string[]): Promise<Incoming[]> {
    const { entries, guessed } = await zipContent(zip);
    // the names of the folders around a project do not matter
    const [top, isGuessed] = [commonFolder(entries), new Set(guessed)];
    const doubtful = entries.find(({ path }) => isGuessed.has(path) && /[^ -~]/.test(path.slice(top.length)));
    if (doubtful)
        notes.push(`${zip.path} does not state the encoding of its names, so check those like ${doubtful.path}.`);
    return entries;
}

/** `entries`: the oldest upload first. */
async function unwrapped(
    entries: readonly Incoming[],
    wanted: WantedProject,
    notes: string[],
    depth: number,
): Promise<Incoming[]> {
    const packages = entries.filter((entry): entry is IncomingFile => entry.kind === "file" && isPackage(entry));
    // a zip among a project's own files is its data
    if (packages.length > 0 && entries.every(entry => isPackage(entry) || isDocument(entry))) {
        const last = packages.at(-1)!;
        if (packages.length > 1) notes.push(`Of ${packages.length} archives, ${last.path} was marked.`);
        if (depth >= ZIP_DEPTH) throw unusable(`Its zips are nested more than ${ZIP_DEPTH} deep.`);
        if (ARCHIVE.test(last.path) && !/\.zip$/i.test(last.path))
            throw unusable(`${last.path} is not a zip. Unpack it into a folder.`);
        const inner = ARCHIVE.test(last.path) ? await zipEntries(last, notes) : await handedEntries(last, wanted);
        const project = await unwrapped(
            inner.toSorted((one, other) => inNaturalOrder(one.path, other.path)),
            wanted,
            notes,
            depth + 1,
        );
        const beside = entriesIn(entries, commonFolder(entries)).filter(
            entry => !isPackage(entry) && !project.some(({ path }) => path === entry.path),
        );
        return [...project, ...beside];
    }
    const roots = rootsOf(entries, wanted);
    if (roots.length > 1) notes.push(`${roots.length} folders look like the project; ${roots.at(-1)!} was marked.`);
    return entriesIn(entries, roots.at(-1) ?? commonFolder(entries));
}

/** Rejects with a DrydockError if the files cannot be read or exceed a workspace's limits. */
export async function findProject(entries: readonly Incoming[], wanted: WantedProject): Promise<FoundProject> {
    const notes: string[] = [];
    const project = await unwrapped(entries, wanted, notes, 0);
    const selection = await select(project, "The submission");
    const { links } = selection;
    if (links.length > 0)
        notes.push(
            `Left out: ${english("{count} {count, plural, one {link} other {links}}", { count: links.length })}, such as ${links[0]!}.`,
        );
    if (entries.concat(project).some(({ path }) => basename(path) === ADJUSTMENTS_FILE))
        notes.push(`It has a file ${ADJUSTMENTS_FILE}, which was not applied: only staff can override marks.`);
    const history = project.filter(
        (entry): entry is IncomingFile =>
            entry.kind === "file" &&
            gitFolderOf(entry.path) === ".git" &&
            isHistory(entry.path) &&
            !entry.path.includes(".."),
    );
    return {
        files: await readSelection(selection),
        history: () => readSelection({ files: totalSize(history) > HISTORY_LIMIT ? [] : history }),
        notes,
    };
}
