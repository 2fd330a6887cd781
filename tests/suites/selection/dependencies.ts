/** Which of the project's modules a source file imports. */
import { resolveImport, scanImports } from "../../../src/image/fingerprint/imports";

export const isSource = (path: string): boolean => /\.(ts|svelte|m?js)$/.test(path);

export interface Edges {
    /** Modules that are loaded at run time. */
    imports: string[];
    /** Modules that give only types. */
    types: string[];
}

export class Dependencies {
    readonly #files: Set<string>;
    readonly #edges = new Map<string, Edges>();

    /** Paths are from the project's root. */
    constructor(
        files: readonly string[],
        private readonly read: (path: string) => string,
    ) {
        this.#files = new Set(files);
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
        const edges: Edges = { imports: [], types: [] };
        for (const { specifier, typeOnly } of scanImports(this.read(path), path)) {
            const file = resolveImport(path, specifier, one => this.#files.has(one));
            if (file !== undefined) edges[typeOnly ? "types" : "imports"].push(file);
        }
        return edges;
    }
}
