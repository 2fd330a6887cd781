/** The import scanner behind build keys, the cache of the linters and the architecture test. */
import { posix } from "node:path";
import { parse } from "es-module-lexer";

export interface Import {
    /** As it is written: a module, a package, or a file named by `new URL(…, import.meta.url)`. */
    specifier: string;
    /** Nothing is loaded at run time. */
    typeOnly: boolean;
}

const ENDINGS = ["", ".ts", ".svelte", ".mjs", "/index.ts"];
const URL_BEFORE_META = /\bnew URL\(\s*["']([^"']+)["']\s*,\s*$/;
/** `typeof import("a")` and `import("a").Type`, which the lexer skips inside a declaration. */
const IMPORT_TYPE = /\btypeof import\("([^"]+)"\)|\bimport\("([^"]+)"\)\.[A-Z]/g;
/** A component's scripts, and the dynamic imports in its markup. */
const SVELTE_CODE = /<script\b(?:"[^"]*"|[^">])*>(.*?)<\/script>|\bimport\(\s*["'][^"']+["']\s*\)/gs;

/**
 * The imports of TypeScript, JavaScript or, if `path` says so, Svelte; without those that are computed. Throws if a
 * bracket or a string is left open.
 */
export function scanImports(source: string, path?: string): Import[] {
    const code = path?.endsWith(".svelte")
        ? Array.from(source.matchAll(SVELTE_CODE), ([call, script]) => script ?? call).join("\n;")
        : source;
    const lexed = parse(code, path)[0].flatMap((found): Import[] => {
        if (found.type === "dynamic")
            return found.specifier && !found.glob ? [{ specifier: found.specifier, typeOnly: false }] : [];
        const specifier = found.specifier ?? URL_BEFORE_META.exec(code.slice(0, found.start))?.[1];
        return specifier ? [{ specifier, typeOnly: found.typeOnly }] : [];
    });
    const types = Array.from(code.matchAll(IMPORT_TYPE), ([, whole, member]) => (whole ?? member)!);
    return [...lexed, ...types.map(specifier => ({ specifier, typeOnly: true }))];
}

/** The file that `importer` means; undefined for a package or a missing file. Paths have forward slashes. */
export function resolveImport(
    importer: string,
    specifier: string,
    isFile: (path: string) => boolean,
): string | undefined {
    if (!specifier.startsWith(".")) return undefined;
    const target = posix.join(posix.dirname(importer), specifier.replace(/\?.*/, ""));
    return ENDINGS.map(ending => target + ending).find(isFile);
}
