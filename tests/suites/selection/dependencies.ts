/**
 * What a source file depends on: the modules that it imports, and the files and folders that its string literals name,
 * such as `join(root, "vm-images/agent")`. When in doubt it finds too much.
 */
import { dirname, join } from "node:path";
import { resolveImport, scanImports } from "../../../src/image/fingerprint/imports";

export const isSource = (path: string): boolean => /\.(ts|svelte|m?js)$/.test(path);

const LITERAL = /["`]([\w./-]+)(?=["`]|\$\{)/g;

export interface Edges {
    /** Modules that are loaded at run time. */
    imports: string[];
    /** Modules that give only types. */
    types: string[];
    /** Files and folders. */
    named: string[];
}

export class Dependencies {
    readonly #files: Set<string>;
    readonly #folders = new Set<string>();
    readonly #edges = new Map<string, Edges>();

    /** Paths are from the project's root. Include deleted files, and read them as "", so that their importers are found. */
    constructor(
        files: readonly string[],
        private readonly read: (path: string) => string,
    ) {
        this.#files = new Set(files);
        for (const file of files) for (let at = dirname(file); at !== "."; at = dirname(at)) this.#folders.add(at);
    }

    /** `starts` and everything that they lead to by these kinds of edges. */
    closure(starts: readonly string[], kinds: readonly (keyof Edges)[]): Set<string> {
        const reached = new Set(starts);
        for (const path of reached) {
            if (!isSource(path) || !this.#files.has(path)) continue;
            const edges = this.#edges.get(path) ?? this.#scan(path);
            this.#edges.set(path, edges);
            for (const kind of kinds) for (const next of edges[kind]) reached.add(next);
        }
        return reached;
    }

    #scan(path: string): Edges {
        const edges: Edges = { imports: [], types: [], named: [] };
        const source = this.read(path);
        const imported = new Set<string>();
        for (const { specifier, typeOnly } of scanImports(source, path)) {
            const file = resolveImport(path, specifier, one => this.#files.has(one));
            if (file === undefined) continue;
            edges[typeOnly ? "types" : "imports"].push(file);
            imported.add(specifier);
        }
        for (const line of source.split("\n")) {
            if (/^\s*(\/?\*|\/\/)/.test(line)) continue;
            // "src" and ".." are paths only where the line says from where
            const anchored = /\broot\b|import\.meta/.test(line);
            for (const [, literal] of line.matchAll(LITERAL)) {
                if (imported.has(literal!)) continue;
                if (!anchored && !/\w\/\w/.test(literal!)) continue;
                const places = [literal!, join(dirname(path), literal!)].map(one => one.replace(/\/$/, ""));
                edges.named.push(...places.filter(one => this.#files.has(one) || this.#folders.has(one)));
            }
        }
        return edges;
    }
}
