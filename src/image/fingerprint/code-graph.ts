/** The code that some modules load, file by file. Paths are from the project's root, with forward slashes. */
import { readFileSync, statSync } from "node:fs";
import { isBuiltin } from "node:module";
import { join } from "node:path";
import { root } from "../../shared/node/project";
import { resolveImport } from "./imports";
import { describeModule, shortHash } from "./module";
import type { Ignored } from "./wording";

export interface CodeFile {
    hash: string;
    imports: string[];
    packages: string[];
}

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
        const isFile = (file: string): boolean =>
            statSync(join(this.folder, file), { throwIfNoEntry: false })?.isFile() ?? false;
        return {
            hash,
            imports: specifiers.flatMap(name => resolveImport(path, name, isFile) ?? []),
            packages: specifiers
                .filter(name => !name.startsWith(".") && !isBuiltin(name))
                .flatMap(name => PACKAGE.exec(name)?.[0] ?? []),
        };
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
