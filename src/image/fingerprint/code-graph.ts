/** The code that some modules load, file by file. Paths are from the project's root, with forward slashes. */
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { transformSync } from "esbuild";
import { root } from "../../shared/node/project";
import { resolveImport, scanImports } from "./imports";
import { shortHash } from "./short-hash";

export interface CodeFile {
    /** Of the code as it runs, without comments, types and layout, and of the versions of the packages that it imports. */
    hash: string;
    imports: string[];
}

const SCRIPT = /\.(ts|m?js)$/;
const PACKAGE = /^(@[^/]+\/)?[^/]+/;

export class CodeGraph {
    readonly #files = new Map<string, CodeFile>();
    #versions: Partial<Record<string, string>> | undefined;

    /** Each file is read once: a process runs the code that it has loaded, whatever is edited later. */
    constructor(private readonly folder = root) {}

    /** `entries` and all that they load, without the files that `skips` names and what only those load. */
    closure(entries: readonly string[], skips: (path: string) => boolean = () => false): Map<string, CodeFile> {
        const reached = new Map(entries.map(path => [path, this.#file(path)]));
        // the loop also visits what it adds
        for (const { imports } of reached.values())
            for (const path of imports) if (!reached.has(path) && !skips(path)) reached.set(path, this.#file(path));
        return reached;
    }

    #file(path: string): CodeFile {
        const file = this.#files.get(path) ?? this.#read(path);
        this.#files.set(path, file);
        return file;
    }

    #read(path: string): CodeFile {
        const content = readFileSync(join(this.folder, path));
        if (!SCRIPT.test(path)) return { hash: shortHash(content), imports: [] };
        const { code } = transformSync(content.toString(), { loader: "ts", minifyWhitespace: true });
        const specifiers = scanImports(code).map(({ specifier }) => specifier);
        const isFile = (file: string): boolean =>
            statSync(join(this.folder, file), { throwIfNoEntry: false })?.isFile() ?? false;
        return {
            hash: shortHash([code, ...specifiers.map(name => this.#versionOf(name))].join("\0")),
            imports: specifiers.flatMap(name => resolveImport(path, name, isFile) ?? []),
        };
    }

    /** Undefined for anything but an npm package. package.json pins exact versions. */
    #versionOf(specifier: string): string | undefined {
        this.#versions ??= (
            JSON.parse(readFileSync(join(this.folder, "package.json"), "utf8")) as {
                dependencies: Record<string, string>;
            }
        ).dependencies;
        return this.#versions[PACKAGE.exec(specifier)?.[0] ?? ""];
    }
}

/** One hash of these files, in any order. */
export const hashOfFiles = (files: Iterable<CodeFile>): string =>
    shortHash(
        [...files]
            .map(({ hash }) => hash)
            .sort()
            .join(),
    );
