/**
 * The one way into the parser for a course's files, from a folder or from a package. It drops litter, gives files their
 * standard names, and decodes those that the parser reads. Files for the VM keep their bytes.
 */
import { asText, type FileContent } from "../file-tree";
import type { Problem } from "../lesson";
import { decodeFile } from "./decode";
import { isIgnored, isInTree, isParsedName, standardPath } from "./names";
import { tidy } from "./tidy";

/** A borrowed lesson, and the line of the remix that its problems are reported at. */
interface Origin extends Pick<Problem, "file" | "line"> {
    id: string;
}

/** By standard path, with "lessons/" in front. */
export class CourseFiles extends Map<string, FileContent> {
    /** About names, encodings and remix.yaml. */
    readonly problems: Problem[] = [];
    readonly #savedAs = new Map<string, string>();
    readonly #borrowed = new Map<string, Origin>();

    /** `files`: as they were saved, with paths below a folder `lessons/` ("../../lessons/…" too). */
    static from(files: ReadonlyMap<string, FileContent>): CourseFiles {
        if (files instanceof CourseFiles) return files;
        const course = new CourseFiles();
        const saved = [...files]
            .map(([path, content]) => [path.replace(/^(?:\.{0,2}\/)*(?:lessons\/)?/, ""), content] as const)
            .filter(([path]) => !isIgnored(path));
        const taken = new Set(saved.flatMap(([path]) => [path, ownEntry(path)]));
        const spellings = new Map<string, string>();
        for (const [path, content] of saved) {
            const standard = standardPath(path);
            const [entry, wanted] = [ownEntry(path), ownEntry(standard)];
            const other = entry === wanted || taken.has(wanted) ? wanted : (spellings.get(wanted) ?? entry);
            spellings.set(wanted, other);
            if (other === entry) course.#add(standard, path, content);
            else if (!course.problems.some(({ file }) => file === `lessons/${entry}`))
                course.problems.push(sameName(entry, other, wanted));
        }
        return course;
    }

    /** The path of a file as its author knows it. */
    savedAs(path: string): string {
        return this.#savedAs.get(path) ?? path;
    }

    /** The problem with the name that its file has on disk. */
    located(problem: Problem): Problem {
        const origin = this.originOf(problem.file);
        if (!origin) return { ...problem, file: this.savedAs(problem.file) };
        const { column: _column, ...rest } = problem;
        const message = `In ${[origin.id, ...problem.file.split("/").slice(3)].join("/")}: ${problem.message}`;
        return { ...rest, file: this.savedAs(origin.file), line: origin.line, message };
    }

    /** Adds a lesson of another course. `files`: by path in its folder. */
    borrow(folder: string, files: ReadonlyMap<string, FileContent>, origin: Origin): void {
        for (const [path, content] of files) this.set(`${folder}/${path}`, content);
        this.#borrowed.set(folder, origin);
    }

    /** undefined for what is in the course's own folder. */
    originOf(path: string): Origin | undefined {
        return this.#borrowed.get(path.split("/", 3).join("/"));
    }

    #add(standard: string, path: string, content: FileContent): void {
        const file = `lessons/${standard}`;
        if (standard !== path) this.#savedAs.set(file, `lessons/${path}`);
        if (isParsedName(standard)) {
            const { text, remark } = decodeFile(content);
            if (remark) this.problems.push(this.located({ file, ...remark }));
            this.set(file, tidy(standard, text));
            return;
        }
        const kept = typeof content === "string" ? content : (asText(content) ?? content);
        const isForVm = isInTree(standard.split("/").slice(2).join("/"));
        if (isForVm && typeof kept === "string" && /^(\ufeff#!|#![^\n]*\r\n)/.test(kept))
            this.problems.push(this.located(windowsScript(file)));
        this.set(file, kept);
    }
}

/** The file itself, or that folder of its lesson which holds it: "01-a/01-b/start". */
const ownEntry = (path: string): string => path.split("/", 3).join("/");

function sameName(entry: string, other: string, wanted: string): Problem {
    const nameOf = (path: string) => path.split("/").at(-1)!;
    return {
        file: `lessons/${entry}`,
        line: 1,
        code: "lesson.same-name",
        message: `This is not read, because "${nameOf(other)}" stands beside it.`,
        advice: `Keep one of the two, as ${nameOf(wanted)}.`,
        // the standard name has always won; between two other spellings nothing says which is meant
        ...(other === wanted && { note: true }),
    };
}

const windowsScript = (file: string): Problem => ({
    file,
    line: 1,
    code: "lesson.windows-script",
    message: "Linux cannot run this script: it has Windows line endings or a byte order mark.",
    advice: "Save it as UTF-8 without a byte order mark, with LF line endings, unless the lesson is about this mistake.",
    note: true,
});
