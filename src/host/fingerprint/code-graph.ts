/** The code that some modules load, file by file. Paths are from the project's root, with forward slashes. */
import { readFileSync, statSync } from "node:fs";
import { isBuiltin } from "node:module";
import { join, posix } from "node:path";
import { root } from "../project";
import { describeModule, shortHash } from "./module";
import type { Ignored } from "./wording";

export interface CodeFile {
    hash: string;
    imports: string[];
    packages: string[];
}

const ENDINGS = ["", ".ts", "/index.ts"];
const SCRIPT = /\.(ts|m?js)$/;
const PACKAGE = /^(@[^/]+\/)?[^/]+/;

export class CodeGraph {
    readonly #files = new Map<string, CodeFile>();

    /** Each file is read once: a process runs the code that it has loaded, whatever is edited later. */
    constructor(
        private readonly ignoredIn: (path: string) => Ignored,
        private readonly folder = root,
    ) {}

    /** `entries` and all that they load, without the files that `skips` names and what only those load. */
    closure(entries: readonly string[], skips: (path: string) => boolean = () => false): Map<string, CodeFile> {
        const reached = new Map(entries.map(path => [path, this.file(path)]));
        // the loop also visits what it adds
        for (const { imports } of reached.values())
            for (const path of imports) if (!reached.has(path) && !skips(path)) reached.set(path, this.file(path));
        return reached;
    }

    file(path: string): CodeFile {
        const file = this.#files.get(path) ?? this.#read(path);
        this.#files.set(path, file);
        return file;
    }

    #read(path: string): CodeFile {
        const content = readFileSync(join(this.folder, path));
        if (!SCRIPT.test(path)) return { hash: shortHash(content), imports: [], packages: [] };
        const { hash, specifiers } = describeModule(content.toString(), this.ignoredIn(path));
        const own = specifiers.filter(name => name.startsWith("."));
        return {
            hash,
            imports: own.flatMap(name => this.#resolve(posix.join(posix.dirname(path), name.replace(/\?.*/, "")))),
            packages: specifiers
                .filter(name => !own.includes(name) && !isBuiltin(name))
                .flatMap(name => PACKAGE.exec(name)?.[0] ?? []),
        };
    }

    #resolve(target: string): string[] {
        const isFile = (path: string): boolean | undefined =>
            statSync(join(this.folder, path), { throwIfNoEntry: false })?.isFile();
        const found = ENDINGS.map(ending => target + ending).find(isFile);
        return found === undefined ? [] : [found];
    }
}

/** One hash of these files. Their names and their order do not count. */
export const hashOfFiles = (files: Iterable<CodeFile>): string =>
    shortHash(
        [...files]
            .map(({ hash }) => hash)
            .sort()
            .join(),
    );
