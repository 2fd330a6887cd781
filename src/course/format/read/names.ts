/** What a file of a course is, going by its path below the course's folder. */
import { FROZEN_LOCK, isFrozenPart } from "../../../shared/domain/frozen-paths";

export const LESSON_FILES = ["lesson.md", "checks.yaml", "solve.sh"];

/** As `parseCourse` takes it. */
export const REMIX_FILE = "lessons/remix.yaml";

/** In place of a number, it begins the folder's name of a lesson that a remix has taken from another course. */
export const BORROWED = "@";

/** Folders of a lesson whose files go into the VM, byte for byte. */
const TREES = ["start", "solution", "prepare", "sample-submissions", "tests"];

/** The files that the parser reads, by the number of folders above them. */
const PARSED = [
    ["course.yaml", "glossary.yaml", "remix.yaml"],
    ["part.yaml", "glossary.yaml"],
    [...LESSON_FILES, "hidden.yaml"],
];

/** What operating systems, archivers and editors leave beside an author's files. */
const LITTER = [
    /^(\.DS_Store|\._.*|__MACOSX|\.AppleDouble|\.Spotlight-V100|\.Trashes|\.fseventsd|Icon\r)$/,
    /^((eh)?thumbs\.db|desktop\.ini|\$RECYCLE\.BIN|System Volume Information|.*[:\uf03a]Zone\.Identifier)$/i,
    /^(\.directory|\.Trash-\d+|lost\+found|\.ipynb_checkpoints)$/,
    /^(\..+\.sw[op]|.+~|~\$.+|\.~lock\..+#|\.#.+|#.+#)$/,
];

/** Litter anywhere; beside the parts and lessons also Git's and editors' folders, packages, recorded passes and frozen projects. */
export function isIgnored(path: string): boolean {
    const names = path.split("/");
    return (
        path === "passes.json" ||
        path === FROZEN_LOCK ||
        isFrozenPart(path) ||
        names.slice(0, 2).some(name => name.startsWith(".") || name === "node_modules") ||
        names.some(name => LITTER.some(litter => litter.test(name)))
    );
}

/** "checks.yaml" for "Checks.YML", and for "checks.yaml.txt", as Notepad saves it. */
export const plainName = (name: string): string =>
    name
        .trim()
        .toLowerCase()
        .replace(/ ?\. ?/g, ".")
        .replace(/\.txt$/, "")
        .replace(/\.yml$/, ".yaml")
        .replace(/\.markdown$/, ".md");

export function isParsedName(path: string): boolean {
    const names = path.split("/");
    return PARSED[names.length - 1]?.includes(plainName(names.at(-1)!)) ?? false;
}

/** A PO file of the course, a part or a lesson. */
export const isTranslationName = (path: string): boolean => /^([^/]+\/){0,2}translations\/[^/]+\.po$/i.test(path);

/** `path`: in a lesson's folder. */
export const isInTree = (path: string): boolean => TREES.some(tree => path.startsWith(`${tree}/`));

/** The path under which the parser looks for the file. */
export function standardPath(path: string): string {
    const names = path.split("/");
    if (isParsedName(path)) return [...names.slice(0, -1), plainName(names.at(-1)!)].join("/");
    const [part, lesson, first, ...rest] = names;
    if (first === undefined) return path;
    if (rest.length > 0 && TREES.includes(plainName(first))) return [part, lesson, plainName(first), ...rest].join("/");
    // macOS writes an accent as a character of its own, and keyboards do not
    return [part, lesson, [first, ...rest].join("/").normalize("NFC")].join("/");
}

/** "02-images/02-flask", if `path` is one of the files that make a folder a lesson. */
export function lessonFolderOf(path: string): string | undefined {
    const [part, lesson, name, deeper] = path.split("/");
    return deeper === undefined && LESSON_FILES.includes(plainName(name ?? "")) ? `${part}/${lesson}` : undefined;
}
